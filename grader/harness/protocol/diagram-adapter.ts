import type { Mutable } from '../../base/utility-types.ts';
import { short } from '../kernel/abridged-text.ts';
import type { Message } from '../node/node.ts';
import type { StateCopy, EmittedEffect } from '../trace/events.ts';
import type { StepEvent } from '../trace/typed-events.ts';

/**
 * The members of a `ProtocolAdapter` that draw. They must tolerate malformed states and messages, because submissions
 * produce them. A report takes a failure's sentences from `outcomes`, and its picture from `summary`. Without them, it
 * shows plain fields.
 */
export interface DiagramAdapter {
  /** Returns the fields to display for a state or for disk contents, named as in the paper. */
  readonly fields: (state: StateCopy, eraOf: EraOf) => Readonly<Record<string, DiagramValue | undefined>>;
  /** Returns the node's current era (term, ballot, view or round) and its role in it. */
  readonly standing: (state: StateCopy, eraOf: EraOf, node: string) => EraRole | undefined;
  /** If the message reveals the content behind a digest, returns the digest and a readable name for it. */
  readonly explains?: (message: Message) => readonly [digest: string, name: string] | undefined;
  /**
   * Short arrow labels for a message and for a reply. They default to the text used in printed traces. Start a label
   * with the message's type, because a sentence about several messages keeps only the first word.
   */
  readonly label?: (message: Message, nameOf: DigestNamer) => string | undefined;
  readonly replyLabel?: (request: Message, reply: unknown) => string | undefined;
  /**
   * Extracts a vote that counts towards a certificate. Diagrams count delivered votes, because each solution stores
   * them differently.
   */
  readonly vote?: (message: Message, nameOf: DigestNamer) => ReceivedVote | undefined;
  /** Like `vote`, for protocols that vote by replying. */
  readonly acceptance?: (reply: unknown, from: string) => ReceivedVote | undefined;
  /** Returns a node's row in the cluster view's grid, for a state or for disk contents. The default is its `fields`. */
  readonly summary?: (state: StateCopy, eraOf: EraOf, node: string) => NodeSummary | undefined;
  /**
   * Lists a step's important changes as phrases that follow the node's name, such as `commits entry 4`. One that starts
   * with `then` follows the step's applies and decisions.
   */
  readonly outcomes?: (step: StepEvent) => readonly string[];
  /** A `ProtocolAdapter` calls this `appliedOutcome`. */
  readonly applied?: (effect: Extract<EmittedEffect, { kind: 'apply' }>) => string | undefined;
  /** How a message and a reply look on their way. The default is a `signal` with the message's type. */
  readonly token?: (message: Message, nameOf: DigestNamer) => MessageToken | undefined;
  readonly replyToken?: (request: Message, reply: unknown) => MessageToken | undefined;
}

export interface NodeSummary {
  /** The protocol's word for the node's role, such as `primary`. */
  readonly role?: string | undefined;
  /** Set if the node is a server that only answers clients. The view then draws links to them instead of a ring. */
  readonly isPassive?: true;
  readonly log?: LogRow | undefined;
  /** Values that get a column each, such as an acceptor's promise. */
  readonly columns?: Readonly<Record<string, DiagramValue | undefined>> | undefined;
  /** Says how many votes are enough, if the protocol has tallies. */
  readonly tallyLegend?: string | undefined;
  /** A few words at the end of the row. */
  readonly note?: string | undefined;
  /** The note for the small picture in a report, if the log or the columns don't already show it. */
  readonly keyNote?: string | undefined;
  /** While the node leads, these replace the notes of its followers. */
  readonly peerNotes?: Readonly<Record<string, string>> | undefined;
  /** While the node leads, its matchIndex and nextIndex for each follower. The grid marks them. */
  readonly peerIndexes?: Readonly<Record<string, readonly [match: number, next: number]>> | undefined;
}

export interface LogRow {
  /** The name of a position, such as `index` or `slot`. */
  readonly unit: string;
  /** Explains an entry's text, as in `The number is the entry's term.` */
  readonly legend: string;
  /** What a filled entry is, such as `known to be chosen`. */
  readonly committedName: string;
  readonly spans: readonly EntrySpan[];
}

/** Consecutive log entries that look alike, from `first` to `last` inclusive. */
export interface EntrySpan {
  readonly first: number;
  readonly last: number;
  readonly text: string;
  readonly era?: number | undefined;
  /** `omitted` entries exist, but are too old to be listed. */
  readonly status: 'uncommitted' | 'committed' | 'snapshot' | 'omitted';
}

/** A `value` carries entries or a proposed value. A `heartbeat` is routine, and is drawn as a dot. */
export interface MessageToken {
  readonly kind: 'value' | 'signal' | 'refusal' | 'heartbeat';
  /** One or two words. */
  readonly text: string;
}

/**
 * Maps the name of an era, such as `term 2`, to the index of its colour. An era is a term, ballot, view or round. One
 * with a `number` has the same colour in every run. Separate a name's parts with commas, as in `height 1, round 2`:
 * reports match each part with a value's fields, such as `{ round: 2 }`.
 */
export type EraOf = (name: string, number?: number) => number;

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
  /** Set if the leader doesn't cast this kind of vote, because its proposal counts as one. */
  readonly exemptsLeader?: boolean;
}

/** Formats a field's value, or returns undefined if the field is missing. */
export function formatIfDefined(value: unknown): string | undefined {
  return value === undefined ? undefined : short(value);
}

export type Entry = Omit<EntrySpan, 'first' | 'last'> & { readonly index: number };

/** A diagram stores a node's spans again at each change, so it lists only this many. */
const SPANS_MAX = 20;

/** Joins the neighbouring entries that look alike. `entries` must be in order of index. */
export function spansOf(entries: readonly Entry[]): readonly EntrySpan[] {
  const spans: Mutable<EntrySpan>[] = [];
  for (const { index, text, era, status } of entries) {
    const span = spans.at(-1);
    if (span?.last === index - 1 && span.text === text && span.era === era && span.status === status) span.last = index;
    else spans.push({ first: index, last: index, text, era, status });
  }
  const [oldest, newestOmitted] = [spans[0], spans.at(-SPANS_MAX - 1)];
  if (!oldest || !newestOmitted) return spans;
  return [{ first: oldest.first, last: newestOmitted.last, text: '', status: 'omitted' }, ...spans.slice(-SPANS_MAX)];
}

/** Returns `entry 4` or `entries 4–6`. */
export function formatEntryRange(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}
