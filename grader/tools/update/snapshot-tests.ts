import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';

/** The paths of each step's tests. The first matching pattern decides, and other tests belong to `snapshots`. */
const TESTS_OF_STEP = {
  contracts: /^grader\/tools\/contracts\//,
  quiz: /^grader\/tools\/quiz\//,
  figures: /^grader\/tools\/lessons\/examples\//,
  gallery: /^grader\/tools\/gallery\/gallery\.slow\.test\.ts$/,
  screens: /^grader\/tools\/gallery\/gallery\.test\.ts$/,
  'slow-snapshots': /\.slow\.test\.ts$/,
} as const;

export type SnapshotStep = keyof typeof TESTS_OF_STEP | 'snapshots';

/** A call of a snapshot matcher, or of the only helper that calls one. */
export const SNAPSHOT_CALL = /\.to(?:Match|ThrowErrorMatching)\w*Snapshot\(|\bexpectFigure\(/;

/** Returns the step that rewrites the snapshots of a test file, given its path from the workbook's folder. */
export function snapshotStepOf(path: string): SnapshotStep {
  const steps = Object.keys(TESTS_OF_STEP) as (keyof typeof TESTS_OF_STEP)[];
  return steps.find((step) => TESTS_OF_STEP[step].test(path)) ?? 'snapshots';
}

export function findSnapshotTests(root: string, step: SnapshotStep): readonly string[] {
  return glob
    .sync('grader/**/*.test.ts', { cwd: root, ignore: ['**/node_modules'] })
    .filter((path) => snapshotStepOf(path) === step && SNAPSHOT_CALL.test(readFileSync(join(root, path), 'utf8')))
    .sort();
}
