import { short } from '../kernel/short.ts';
import type { Message } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';

/**
 * Supplies a protocol's labels for diagrams. It must tolerate malformed states and messages, because submissions
 * produce them.
 */
export interface DiagramAdapter {
  /** Returns the fields to display for a state or for disk contents, named as in the paper. */
  readonly fields: (state: StateCopy, eraOf: EraOf) => Readonly<Record<string, DiagramValue | undefined>>;
  /** Returns the node's current era (term, ballot, view or round) and its role in it. */
  readonly standing: (state: StateCopy, eraOf: EraOf, node: string) => EraRole | undefined;
  /** If the message reveals the content behind a digest, returns the digest and a readable name for it. */
  readonly explains?: (message: Message) => readonly [digest: string, name: string] | undefined;
  /** Short arrow labels for a message and for a reply. They default to the text used in printed traces. */
  readonly label?: (message: Message, nameOf: DigestNamer) => string | undefined;
  readonly replyLabel?: (request: Message, reply: unknown) => string | undefined;
  /**
   * Extracts a vote that counts towards a certificate. Diagrams count delivered votes, because each solution stores
   * them differently.
   */
  readonly vote?: (message: Message, nameOf: DigestNamer) => ReceivedVote | undefined;
  /** Like `vote`, for protocols that vote by replying. */
  readonly acceptance?: (reply: unknown, from: string) => ReceivedVote | undefined;
}

/** Maps the name of an era, such as `term 2`, to its number. An era is a term, ballot, view or round. */
export type EraOf = (name: string) => number;

/** Returns a readable name for a digest, if the run has revealed its content. */
export type DigestNamer = (digest: string | null) => string;

export type DiagramValue = string | readonly Cell[];

/** A displayed item that belongs to an era, such as a log entry. */
export interface Cell {
  readonly text: string;
  readonly era: number;
}

/** A node's current era and its role in it. `runs` means that it is a candidate. */
export interface EraRole {
  readonly era: number;
  readonly role: 'leads' | 'runs' | 'follows';
  /** A label in the protocol's terms, such as `leads term 2`. */
  readonly text: string;
}

/** A vote's slot (`place`), value and voter. */
export interface ReceivedVote {
  readonly place: string;
  readonly value: string;
  readonly voter: string;
}

/** Formats a field's value, or returns undefined if the field is missing. */
export function formatIfDefined(value: unknown): string | undefined {
  return value === undefined ? undefined : short(value);
}
