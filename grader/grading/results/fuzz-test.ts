import type { ManifestTest } from './model.ts';

/** The test that runs a task's fuzz targets. No task.json can use its suite's name. */
export const FUZZ_TEST: ManifestTest = { name: 'a generated case', suite: '_fuzz', points: 0, source: 'grade fuzz' };

/** How many new cases, and how many cases that failed earlier, have passed in a search. */
export interface FuzzProgress {
  readonly cases: number;
  readonly savedCases: number;
}

/** Whether a manifest or result has the fuzz test. */
export function hasFuzzTest({ tests }: { readonly tests: readonly Pick<ManifestTest, 'suite'>[] }): boolean {
  return tests.some(({ suite }) => suite === FUZZ_TEST.suite);
}
