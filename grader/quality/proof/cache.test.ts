import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { diagnosisInputs, gradingInputs, checkInputs } from './cache.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

test.each([
  ['grader/runner/run-once.ts', gradingInputs],
  ['grader/api/suite.ts', gradingInputs],
  ['grader/diagnosis/diagnose.ts', diagnosisInputs],
  ['grader/authoring/prepare-check.ts', checkInputs],
])('the cache key covers every file imported by %s', { timeout: 30_000 }, async (entry, readKey) => {
  const { metafile } = buildSync({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    write: false,
    metafile: true,
  });
  const lines = new Set((await readKey(root, 'task-03-commitment')).split('\n'));
  expect(Object.keys(metafile.inputs).filter((file) => !lines.has(file))).toEqual([]);
});
