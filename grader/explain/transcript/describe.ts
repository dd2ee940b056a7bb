import { isRecord } from '../../harness/kernel/plain.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ReplyText } from '../../harness/protocol/adapter.ts';
import { findInPresentations, adapterOf } from '../../harness/protocol/registry.ts';
import { fittedText, comparableValue } from '../../harness/protocol/value-text.ts';
import type { EmittedEffect, StateCopy } from '../../harness/trace/events.ts';
import { describeOutcome as describeKvOutcome } from './describe-kv.ts';

const DECISION_LENGTH_MAX = 80;

export function describeDisk(state: StateCopy): string {
  // The disk is empty for nodes without persistent fields and for Byzantine nodes that run no code.
  return Object.keys(state).length === 0 ? 'nothing' : adapterOf(state).disk(state);
}

/** Formats a message with the first registered protocol that recognizes it, or generically if none does. */
export function describeMessage(message: Message): string {
  return describeMessageFrom(message, undefined);
}

/** Like `describeMessage`, but omits the signer if that is the sender. */
export function describeMessageFrom(message: Message, sender: string | undefined): string {
  const { type, ...rest } = message as Message & Record<string, unknown>;
  return (
    findInPresentations(({ adapter }) => adapter.message(message, sender)) ??
    `${type}(${comparableValue(rest).replace(/^\{(.*)\}$/, '$1')})`
  );
}

export function describeReply(request: Message, reply: unknown): string {
  const described = replyTextOf(request, reply);
  return typeof described === 'string' ? described : `${described.text} for ${described.request}`;
}

/** Describes a reply for a reader who has just seen the message `shown`. */
export function describeReplyAfter(shown: Message | undefined, request: Message, reply: unknown): string {
  const described = shown && replyTextOf(request, reply);
  const isRepeated = shown && typeof described === 'object' && described.request === describeMessage(shown);
  return isRepeated ? described.text : describeReply(request, reply);
}

function replyTextOf(request: Message, reply: unknown): ReplyText {
  return findInPresentations(({ adapter }) => adapter.reply?.(request, reply)) ?? `reply ${comparableValue(reply)}`;
}

export function describeRequest(message: unknown): string {
  return findInPresentations(({ adapter }) => adapter.request?.(message)) ?? comparableValue(message);
}

/** Formats a reply to a client, or a command's result. */
export function describeClientReply(reply: unknown): string {
  return findInPresentations(({ adapter }) => (adapter.answer ?? adapter.outcome)?.(reply)) ?? comparableValue(reply);
}

/** Formats the outcome of a client node's operation. Returns undefined for any other value. */
export function describeOutcome(answer: unknown): string | undefined {
  return findInPresentations(({ adapter }) => adapter.outcome?.(answer)) ?? describeKvOutcome(answer);
}

/** Describes the application of an entry, as a phrase that follows the node's name. */
export function describeApplied(effect: Extract<EmittedEffect, { kind: 'apply' }>): string {
  return (
    findInPresentations(({ adapter }) => adapter.applied?.(effect)) ??
    `applies entry ${effect.index}: ${describeClientReply(effect.result)}`
  );
}

/** Describes a decision, as a phrase that follows the node's name. A protocol may wrap the value in a record. */
export function describeDecision({ value }: Extract<EmittedEffect, { kind: 'decide' }>): string {
  return (
    describeDecisionByProtocol(value) ??
    `decides ${fittedText(isRecord(value) && 'value' in value ? value['value'] : value, DECISION_LENGTH_MAX)}`
  );
}

/** Returns undefined unless a protocol has words of its own for this decision. */
export function describeDecisionByProtocol(value: unknown): string | undefined {
  return findInPresentations(({ adapter }) => adapter.decided?.(value));
}

/** Briefly describes a Byzantine server's behaviour. */
export function describeBehaviour(behaviour: Behaviour): string {
  switch (behaviour.do) {
    case 'silent':
      return 'it sends nothing';
    case 'selective':
      return `it sends only to ${behaviour.to.join(' and ')}`;
    case 'delay':
      return `it delays its messages by ${behaviour.byMs} ms`;
    case 'equivocate':
      return behaviour.to.length > 0
        ? `it sends one message to ${behaviour.to.join(', ')} and a conflicting one to the others`
        : 'it sends conflicting messages to different nodes';
    case 'forge-ack':
      return 'it acknowledges entries and values without storing them';
    case 'double-vote':
      return 'it votes for every value';
    case 'impersonate':
      return 'it also forges votes from other nodes';
    case 'bit-flip':
      return 'it flips one bit in each of its messages';
    case 'replay':
      return 'it sends its messages again, and forwards those that it receives';
    case 'puppet':
      return 'it may send any message that it can sign';
  }
}
