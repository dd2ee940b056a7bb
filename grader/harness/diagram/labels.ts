import type { Message } from '../node/node.ts';
import { findInPresentations } from '../protocol/registry.ts';
import type { ReceivedVote, DigestNamer, MessageToken } from '../protocol/diagram-adapter.ts';
import type { TraceEvent, EmittedEffect } from '../trace/events.ts';
import type { StepEvent } from '../trace/typed-events.ts';
import {
  describeMessage,
  describeOutcome,
  describeReply,
  describeClientReply,
  describeApplied,
  describeDecision,
  formatterOf,
} from '../transcript/describe.ts';
import { describeKvReply } from '../transcript/narrate-kv.ts';
import { describeTimer, narrateChanges } from '../transcript/narrate.ts';
import { formatEmittedEffect } from '../transcript/transcript.ts';
import { messageIn } from './value-names.ts';

/** Returns a short label for a message's arrow. */
export function labelOf(message: Message, nameOf: DigestNamer): string {
  // Drop the client suffix, because the arrow already shows the sender.
  return (
    findInPresentations(({ diagram }) => diagram.label?.(message, nameOf)) ??
    describeMessage(message).replace(/ \(C\d+, request \d+\)$/, '')
  );
}

/** Describes a message in full, but omits its signer if that is the sender. */
export function describeMessageFrom(message: Message, sender: string): string {
  const [text, signature] = [describeMessage(message), ` by ${sender}`];
  return text.endsWith(`)${signature}`) ? text.slice(0, -signature.length) : text;
}

export function replyLabelOf(request: Message, reply: unknown): string {
  return findInPresentations(({ diagram }) => diagram.replyLabel?.(request, reply)) ?? describeReply(request, reply);
}

export function tokenOf(message: Message, nameOf: DigestNamer): MessageToken {
  const token = findInPresentations(({ diagram }) => diagram.token?.(message, nameOf), message);
  return token ?? { kind: 'signal', text: message.type };
}

export function replyTokenOf(request: Message, reply: unknown): MessageToken {
  const token = findInPresentations(({ diagram }) => diagram.replyToken?.(request, reply), request);
  return token ?? { kind: 'signal', text: 'reply' };
}

export function timerLabelOf(node: string, timer: string): string {
  return describeTimer(node, timer)
    .slice(node.length)
    .replace(/^: its (.*) fires$/, '$1')
    .replace(/^'s /, '')
    .trim();
}

/** Returns the vote that an event's node receives or casts, if its protocol's diagram tallies votes. */
export function voteOf(event: TraceEvent, nameOf: DigestNamer): ReceivedVote | undefined {
  if (event.kind === 'step' && event.event.kind === 'reply') {
    const { request, reply, from } = event.event;
    return findInPresentations(({ diagram }) => diagram.acceptance?.(reply, from), request);
  }
  const message = messageIn(event);
  const vote = message && findInPresentations(({ diagram }) => diagram.vote?.(message, nameOf), message);
  return event.kind === 'leave' && vote?.voter !== event.node ? undefined : vote;
}

export function effectLabel(effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'answer':
      return `returns ${describeOutcome(effect.reply) ?? describeClientReply(effect.reply)}`;
    case 'apply':
      return describeApplied(effect);
    case 'decide':
      return describeDecision(effect);
    case 'persist':
      return 'writes';
    default:
      return 'sends';
  }
}

/** Describes the most important change of a step. The node's name is omitted, because its column shows it. */
export function headlineOf(event: StepEvent): string | undefined {
  const field = formatterOf(event.before).headlineField?.(event);
  const line = narrateChanges(field === undefined ? event : { ...event, changed: [field] }).at(-1);
  return line?.trim().replace(`${event.node} `, '');
}

/** What the store's error codes tell a client. */
const ERROR_MEANINGS: Readonly<Record<string, string>> = {
  'error 0': 'outcome unknown',
  'error 11': 'not executed',
  'error 13': 'outcome unknown',
  'error 20': 'no value',
  'error 22': 'another value',
};

/** Names a message or reply in a sentence, which has more room than an arrow. */
export function phraseOf(
  content: { readonly message: Message } | { readonly reply: unknown },
  sender: string,
): string | undefined {
  if ('message' in content) return describeMessageFrom(content.message, sender);
  const reply = describeKvReply(content.reply) ?? '';
  return reply in ERROR_MEANINGS ? `${reply} (${ERROR_MEANINGS[reply]})` : undefined;
}

/** Describes an apply, a decision or a reply to a client, as a phrase that follows the node's name. */
export function describeResult(node: string, effect: EmittedEffect): string {
  const applied =
    effect.kind === 'apply'
      ? (findInPresentations(({ formatter }) => formatter.applied?.(effect)) ??
        findInPresentations(({ diagram }) => diagram.applied?.(effect)))
      : undefined;
  return applied ?? formatEmittedEffect(node, effect).slice(node.length + 1);
}
