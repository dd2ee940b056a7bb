import { isRecord } from '../kernel/plain.ts';
import type { TraceEvent } from '../trace/events.ts';

/** A state whose largest collection has at most this many items adds no extra cost to a step. */
const ORDINARY_SIZE_MAX = 256;
/** Comparing and copying this many items takes about as long as an ordinary step. */
const ITEMS_PER_STEP = 50;
/** Reaches a field such as `machine.sessions`. */
const DEPTH_MAX = 3;

/** Returns the extra cost of a step on this state, in ordinary steps, for the budget of a search. */
export function extraCostOfState(state: unknown): number {
  const size = largestCollectionIn(state, DEPTH_MAX);
  return size > ORDINARY_SIZE_MAX ? Math.floor(size / ITEMS_PER_STEP) : 0;
}

/** Returns what a run's large states add to its cost, in ordinary steps. */
export function extraCostOfRun(events: readonly TraceEvent[]): number {
  return events.length * extraCostOfState(events.findLast((event) => event.kind === 'step')?.after);
}

function largestCollectionIn(value: unknown, depth: number): number {
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map || value instanceof Set) return value.size;
  if (!isRecord(value)) return 0;
  const items = Object.values(value);
  if (depth === 1 || items.length > ORDINARY_SIZE_MAX) return items.length;
  return Math.max(items.length, ...items.map((item) => largestCollectionIn(item, depth - 1)));
}
