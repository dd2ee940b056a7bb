import type { ManifestTest } from './model.ts';

/** The test that runs a task's fuzz targets. No task.json can use its suite's name. */
export const FUZZ_TEST: ManifestTest = { name: 'a generated case', suite: '_fuzz', points: 0, source: 'grade fuzz' };
