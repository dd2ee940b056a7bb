/*
 * A seed in a stored report must keep replaying its run, so a correction of the simulator makes a new seed version.
 * In version 1, a timer that expires during a pause fires even if an event queued before it cancels or restarts it.
 * In version 2 it doesn't. Both draw the same random numbers.
 *
 * New runs use version 2. A report encodes the version in the seed, so that the number alone replays the run. It gives
 * the plain seed if no timer expired during a pause, because both versions then generate the same run.
 *
 * Version 3 is version 2 with only the searches by phases. A search has more seeds than the other scenarios of its test,
 * which could otherwise fail first in a replay, in a run that the report doesn't describe.
 */

export type SeedVersion = 1 | 2 | 3;

export const SEARCH_SEED_VERSION = 3;

/** Larger than any plain seed, and leaves its digits readable. */
const OFFSET_PER_VERSION = 10_000_000_000;

export function encodeSeed(seed: number, version: SeedVersion): number {
  return seed + (version - 1) * OFFSET_PER_VERSION;
}

export function decodeSeed(encoded: number): { readonly seed: number; readonly version: SeedVersion } {
  const version = ([3, 2] as const).find((one) => encoded >= encodeSeed(0, one)) ?? 1;
  return { seed: encoded - encodeSeed(0, version), version };
}

/** Whether a value is an unsigned 32-bit seed of any version. */
export function isEncodedSeed(value: unknown): value is number {
  if (typeof value !== 'number') return false;
  const { seed } = decodeSeed(value);
  return seed === seed >>> 0;
}
