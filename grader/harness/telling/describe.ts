import { short } from '../kernel/short.ts';
import type { Message } from '../node/node.ts';
import type { Departure, StateCopy } from '../trace/events.ts';
import { allTold, tellingOf, told } from '../protocol/known.ts';
import type { Lore } from '../protocol/lore.ts';
import { describeOutcome as describeKvOutcome } from './narrate-kv.ts';

/** Who can tell of a node in such a state. */
export function loreOf(state: StateCopy): Lore {
  return tellingOf(state).lore;
}

export function describeDisk(state: StateCopy): string {
  // Nodes without persistent fields, and puppets.
  return Object.keys(state).length === 0 ? 'nothing' : loreOf(state).disk(state);
}

export function describeMessage(message: Message): string {
  const { type, ...rest } = message as Message & Record<string, unknown>;
  return told(({ lore }) => lore.message(message)) ?? `${type}(${short(rest)})`;
}

export function describeReply(request: Message, reply: unknown): string {
  return told(({ lore }) => lore.reply?.(request, reply)) ?? `reply ${short(reply)}`;
}

export function describeRequest(message: unknown): string {
  return told(({ lore }) => lore.request?.(message)) ?? short(message);
}

/** What a client hears, or what a command came to. */
export function describeAnswer(reply: unknown): string {
  return told(({ lore }) => (lore.answer ?? lore.outcome)?.(reply)) ?? short(reply);
}

/** How what a client among the nodes was asked to do has ended. Undefined for everything else. */
export function describeOutcome(answer: unknown): string | undefined {
  return told(({ lore }) => lore.outcome?.(answer)) ?? describeKvOutcome(answer);
}

/** What applying an entry is, in words that go on after the node's name. */
export function describeApplied(departure: Extract<Departure, { kind: 'apply' }>): string {
  return (
    told(({ lore }) => lore.applied?.(departure)) ??
    `applies entry ${departure.index}: ${describeAnswer(departure.result)}`
  );
}

/** What a message that leaves a node counts as. */
export function reachedBySending(message: Message): string[] {
  return allTold(({ lore }) => lore.sent?.(message));
}
