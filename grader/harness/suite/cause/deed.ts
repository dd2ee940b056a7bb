import type { NodeId } from '../../node/node.ts';
import type { Departure, StateCopy } from '../../trace/events.ts';

/** What a node did at one event, or a function at one call of a row. */
export interface Deed {
  /** Absent where a function belongs to no node. */
  readonly node?: NodeId;
  /** What came, in words. */
  readonly event: string;
  /** From `eventKeyOf`; absent in a table. */
  readonly eventKey?: string;
  /** The reply that was handled, if any. */
  readonly reply?: unknown;
  /** A write has reached the disk, and what waited for it leaves; or the node hears of that. Who writes at other times goes no other way. */
  readonly of?: 'write' | 'its end';
  /** The message itself, where one came. */
  readonly message?: unknown;
  /** Where it was a call of this one function. */
  readonly function?: string;
  readonly before: StateCopy;
  readonly after: StateCopy;
  readonly departures: readonly Departure[];
  readonly result?: unknown;
  /** What the function said that could not go on. */
  readonly threw?: string;
}
