import type { ObservedRun, Reaction } from '../../cluster/reactions.ts';
import type { Milliseconds } from '../../node/node.ts';
import type { Rule, Violation } from '../../trace/checker.ts';

export interface RequiredProgress {
  readonly rule: Rule;
  /** Measures the work that remains, which is 0 at the goal. It is called after every event, so keep it cheap. */
  readonly countMissing: () => number;
  /** How long the count may stay at or above its lowest value. */
  readonly stallMs: Milliseconds;
  readonly describeStall: () => Violation;
}

/** A run that still makes progress after this many events passes. */
const EVENTS_MAX = 20_000;

/**
 * Runs until nothing is missing, and submits nothing. Only a stall fails, so any batch size or window passes. Returns
 * false if the run is merely long, and the scenario should then end.
 */
export function* requireProgress(
  { events }: ObservedRun,
  { rule, countMissing, stallMs, describeStall }: RequiredProgress,
): Generator<Reaction, boolean> {
  const eventsMax = events.length + EVENTS_MAX;
  while (countMissing() > 0) {
    if (events.length > eventsMax) return false;
    const missing = countMissing();
    const hasAdvanced = (): boolean => countMissing() < missing;
    yield { do: 'await', isReached: hasAdvanced, withinMs: stallMs };
    if (hasAdvanced()) continue;
    yield { do: 'fail', rule, ...describeStall() };
    return false;
  }
  return true;
}
