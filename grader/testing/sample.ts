/** Slow tests run one case in `STRIDE`. With `FULL_SAMPLES=1`, which `.ci/run` sets, they run every case. */
const STRIDE = process.env['FULL_SAMPLES'] === '1' ? 1 : 5;

/** Returns how many of `full` seeds or generated cases to try. */
export function sampleSize(full: number): number {
  return Math.ceil(full / STRIDE);
}

/** Returns the inputs to try: always the same ones, evenly spaced. */
export function sample<T>(inputs: readonly T[]): readonly T[] {
  return inputs.filter((_, i) => i % STRIDE === 0);
}
