import type { Reach } from './outcome.ts';

/** What one scenario did with the `countsHits` option. A hit is a run that fails. */
export interface HitCount {
  readonly runs: number;
  readonly hits: number;
  /** The events of the runs that passed. */
  readonly events: number;
}

/** Further failures of a scenario would cost much, and say little. */
export const HITS_MAX = 3;

/** Returns the counts as coverage counters, which a test's result carries. */
export function toReach(source: string, count: HitCount): Reach {
  return Object.fromEntries(Object.entries(count).map(([field, value]) => [JSON.stringify([source, field]), value]));
}

/** Returns the counts in a test's coverage counters, by scenario. */
export function hitCountsIn(reach: Reach): ReadonlyMap<string, HitCount> {
  const counts = new Map<string, HitCount>();
  for (const [key, value] of Object.entries(reach)) {
    if (!key.startsWith('[')) continue;
    const [source, field] = JSON.parse(key) as [string, keyof HitCount];
    counts.set(source, { runs: 0, hits: 0, events: 0, ...counts.get(source), [field]: value });
  }
  return counts;
}
