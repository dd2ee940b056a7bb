export const SEED_MAX = 2 ** 32 - 1;

/** Releases up to 1.4.0 printed and stored seeds with a multiple of this added, such as 10000000007 for 7. */
const LONG_SEED_UNIT = 10_000_000_000;

/** Converts a seed from a command line, an address or a file. A short seed is returned unchanged. */
export function shortSeed(seed: number): number {
  return seed % LONG_SEED_UNIT;
}

/** Whether `shortSeed` turns the value into a whole number from 0 to `SEED_MAX`. */
export function isSeed(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 && shortSeed(value) <= SEED_MAX;
}
