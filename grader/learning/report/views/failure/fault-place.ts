import type { Failure } from '../../../../explain/failure.ts';
import type { Cause } from '../../../../grading/results/model.ts';

/** Appends a line number if known, as in `onAppendEntries (line 42)`. */
export function withLine(text: string, line: number | undefined): string {
  return line === undefined ? text : `${text} (line ${line})`;
}

/** The event that a transcript or diagram marks as faulty. */
export interface FaultMark {
  readonly event: number;
  /** The faulty call, if it belongs to this event. */
  readonly cause?: Cause;
}

export function faultMarkOf({ faultyEvent, cause }: Pick<Failure, 'faultyEvent' | 'cause'>): FaultMark | undefined {
  if (faultyEvent === undefined) return undefined;
  if (cause && (cause.event === undefined || cause.eventNumber === faultyEvent)) return { event: faultyEvent, cause };
  // What the call did differently shows only at a later event.
  return { event: faultyEvent, ...(cause?.call?.number === faultyEvent && { cause: { function: cause.function } }) };
}
