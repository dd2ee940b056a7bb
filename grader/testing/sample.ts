/** `.ci/run all` sets this, so that no test takes a sample. */
export const isFullRun: boolean = process.env['FULL_SAMPLES'] === '1';

/** A sample has one case in this many. */
const STRIDE = 5;
/** The stride for very slow lists. It is prime, so that a sample doesn't pick the same variant of every case. */
export const WIDE_STRIDE = 19;

/** Returns how many of `full` seeds or generated cases to try. */
export function sampleSize(full: number, stride = STRIDE): number {
  return isFullRun ? full : Math.ceil(full / stride);
}

/**
 * Returns evenly spaced inputs from index `first`, the same ones in every run. Tests that sample the same list should
 * start at different indexes, so that they cover more of it together.
 */
export function sample<T>(inputs: readonly T[], first = 0, stride = STRIDE): readonly T[] {
  return isFullRun ? inputs : inputs.filter((_, i) => i % stride === first % Math.min(stride, inputs.length));
}
