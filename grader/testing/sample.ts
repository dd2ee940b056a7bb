/** `.ci/run all` sets this, so that no test takes a sample. */
export const isFullRun: boolean = process.env['FULL_SAMPLES'] === '1';

/** A sample has one case in this many. */
const STRIDE = 5;

/** Returns how many of `full` seeds or generated cases to try. */
export function sampleSize(full: number): number {
  return isFullRun ? full : Math.ceil(full / STRIDE);
}

/**
 * Returns evenly spaced inputs from index `first`, the same ones in every run. Tests that sample the same list should
 * start at different indexes, so that they cover more of it together.
 */
export function sample<T>(inputs: readonly T[], first = 0): readonly T[] {
  return isFullRun ? inputs : inputs.filter((_, i) => i % STRIDE === first % Math.min(STRIDE, inputs.length));
}
