import type { NodeId } from '../../harness/node/node.ts';
import type { EmittedEffect, StateCopy } from '../../harness/trace/events.ts';

/** The observable behaviour of one step: a node handling an event, or one call in a table-driven test. */
export interface StepRecord {
  /** Absent for pure functions. */
  readonly node?: NodeId;
  /** A description of the triggering event. */
  readonly event: string;
  /** Identifies the event without its payload. Absent in a table-driven test. */
  readonly eventKey?: string;
  /** In a cluster run, the 1-based position among the node's steps. Absent for a write, which runs no code. */
  readonly stepNumber?: number;
  /** The reply that was handled, if any. */
  readonly reply?: unknown;
  /**
   * Marks disk steps, whose timing may differ between correct solutions. `write`: the data reaches the disk and the
   * effects queued behind it are emitted. `its end`: the node is notified of that.
   */
  readonly of?: 'write' | 'its end';
  /** The received message, if any. */
  readonly message?: unknown;
  /** The function called, if the step is a call in a table-driven test. */
  readonly function?: string;
  /** The 1-based position of that call in its row. */
  readonly callNumber?: number;
  readonly before: StateCopy;
  readonly after: StateCopy;
  /** The effects that the step emitted, in order. */
  readonly departures: readonly EmittedEffect[];
  readonly result?: unknown;
  /** The error message, if the call failed. */
  readonly threw?: string;
}
