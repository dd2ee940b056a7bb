import type { KvReply } from '../../harness/node/kv.ts';
import { isClient, type Message } from '../../harness/node/node.ts';
import { findInPresentations, adapterOf } from '../../harness/protocol/registry.ts';
import type { ReceivedVote, DigestNamer, MessageToken } from '../../harness/protocol/diagram-adapter.ts';
import type { TraceEvent, EmittedEffect } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import type { StateChange } from '../../harness/protocol/state-change.ts';
import {
  describeClientReply,
  describeMessage,
  describeMessageFrom,
  describeReply,
  describeRequest,
} from '../transcript/describe.ts';
import { changesOf, describeEffect } from '../transcript/describe-event.ts';
import type { Outcome } from './diagram.ts';
import { messageIn } from './value-names.ts';

/** Returns a short label for a message's arrow. */
export function labelOf(message: Message, nameOf: DigestNamer): string {
  return findInPresentations(({ adapter }) => adapter.label?.(message, nameOf)) ?? describeMessage(message);
}

/** Returns the most important change of a step. */
export function mainChangeOf(event: StepEvent): StateChange | undefined {
  const field = adapterOf(event.before).headlineField?.(event);
  return changesOf(field === undefined ? event : { ...event, changed: [field] }).at(-1);
}

export function replyLabelOf(request: Message, reply: unknown): string {
  return findInPresentations(({ adapter }) => adapter.replyLabel?.(request, reply)) ?? describeReply(request, reply);
}

export function tokenOf(message: Message, nameOf: DigestNamer): MessageToken {
  const token = findInPresentations(({ adapter }) => adapter.token?.(message, nameOf), message);
  return token ?? { kind: 'signal', text: message.type };
}

export function replyTokenOf(request: Message, reply: unknown): MessageToken {
  const token = findInPresentations(({ adapter }) => adapter.replyToken?.(request, reply), request);
  return token ?? { kind: 'signal', text: 'reply' };
}

/** Returns the vote that an event's node receives or casts, if its protocol's diagram tallies votes. */
export function voteOf(event: TraceEvent, nameOf: DigestNamer): ReceivedVote | undefined {
  if (event.kind === 'step' && event.event.kind === 'reply') {
    const { request, reply, from } = event.event;
    return findInPresentations(({ adapter }) => adapter.acceptance?.(reply, from), request);
  }
  const message = messageIn(event);
  const vote = message && findInPresentations(({ adapter }) => adapter.vote?.(message, nameOf), message);
  return event.kind === 'leave' && vote?.voter !== event.node ? undefined : vote;
}

/** What the store's error codes tell a client. */
const ERROR_MEANINGS: Readonly<Record<number, string>> = {
  0: 'outcome unknown',
  11: 'not executed',
  13: 'outcome unknown',
  20: 'no value',
  22: 'another value',
};

/** Names a message or reply in a sentence, which has more room than an arrow. */
export function phraseOf(
  content: { readonly message: Message } | { readonly reply: unknown },
  sender: string,
): string | undefined {
  if ('message' in content) return describeMessageFrom(content.message, sender);
  const reply = (content.reply ?? {}) as KvReply;
  return reply.type === 'error' && typeof reply.code === 'number' && reply.code in ERROR_MEANINGS
    ? `error ${reply.code} (${ERROR_MEANINGS[reply.code]})`
    : undefined;
}

/** Describes an apply, a decision or a reply to a client, as a phrase that follows the node's name. */
export function describeResult(node: string, effect: EmittedEffect, rename: (text: string) => string): Outcome {
  if (effect.kind === 'answer' && !isClient(node))
    return { request: rename(describeRequest(effect.request)), reply: rename(describeClientReply(effect.reply)) };
  const applied =
    effect.kind === 'apply'
      ? (findInPresentations(({ adapter }) => adapter.applied?.(effect)) ??
        findInPresentations(({ adapter }) => adapter.appliedOutcome?.(effect)))
      : undefined;
  return rename(applied ?? describeEffect(node, effect));
}
