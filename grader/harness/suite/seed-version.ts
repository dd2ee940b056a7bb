/*
 * A seed in a stored report must keep replaying its run, so a correction of the simulator makes a new seed version.
 * In version 1, a timer that expires during a pause fires even if an event queued before it cancels or restarts it.
 * In version 2 it doesn't. Both draw the same random numbers.
 *
 * New runs use version 2. A report encodes the version in the seed, so that the number alone replays the run. It gives
 * the plain seed if no timer expired during a pause, because both versions then generate the same run.
 */

export type SeedVersion = 1 | 2;

/** Larger than any plain seed, and leaves its digits readable. */
const VERSION_2_OFFSET = 10_000_000_000;

export function encodeSeed(seed: number, version: SeedVersion): number {
  return version === 2 ? seed + VERSION_2_OFFSET : seed;
}

export function decodeSeed(encoded: number): { readonly seed: number; readonly version: SeedVersion } {
  return encoded >= VERSION_2_OFFSET ? { seed: encoded - VERSION_2_OFFSET, version: 2 } : { seed: encoded, version: 1 };
}

/** Whether a value is an unsigned 32-bit seed of any version. */
export function isEncodedSeed(value: unknown): value is number {
  if (typeof value !== 'number') return false;
  const { seed } = decodeSeed(value);
  return seed === seed >>> 0;
}
