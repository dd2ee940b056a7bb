/** `.ci/run all` sets this, so that no test takes a sample. */
export const isFullRun: boolean = process.env['FULL_SAMPLES'] === '1';

/** Chooses the samples, and the share of the second tier. `.ci/run` derives it from the commit. */
export const ROTATION: number = Number(process.env['TEST_ROTATION'] ?? 0);

/** A sample has one case in this many. */
export const STRIDE = 5;

/** Returns how many of `full` seeds or generated cases to try. */
export function sampleSize(full: number): number {
  return isFullRun ? full : Math.ceil(full / STRIDE);
}

/** Returns the inputs to try in this run. */
export function sample<T>(inputs: readonly T[]): readonly T[] {
  return isFullRun ? inputs : sampleIn(ROTATION, inputs);
}

/** Returns evenly spaced inputs: at least one, and each of them within `STRIDE` consecutive rotations. */
export function sampleIn<T>(rotation: number, inputs: readonly T[]): readonly T[] {
  const offset = (rotation % STRIDE) % inputs.length;
  return inputs.filter((_, i) => i % STRIDE === offset);
}
