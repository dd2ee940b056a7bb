/** Slow tests over many seeds or inputs try one in this many, unless `FULL_SAMPLES=1` is set, as it is in `.ci/run`. */
const STRIDE = process.env['FULL_SAMPLES'] === '1' ? 1 : 5;

/** Returns how many of `full` seeds or generated cases to try. */
export function sampleSize(full: number): number {
  return Math.ceil(full / STRIDE);
}

/** Returns the inputs to try: always the same ones, evenly spaced. */
export function sample<T>(inputs: readonly T[]): readonly T[] {
  return inputs.filter((_, i) => i % STRIDE === 0);
}
