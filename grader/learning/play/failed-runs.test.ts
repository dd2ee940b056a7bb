import { expect, test } from 'vitest';
import type { TestResult } from '../../grading/results/model.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { failedRuns } from './failed-runs.ts';

test('a run that stopped at a stub is no failure to play', () => {
  const result = steppedResult('- .');
  const tests = result.tests.map(
    (one) => ({ ...one, failure: { ...one.failure, playable: { runSetup: {}, schedule: [] } } }) as TestResult,
  );
  expect(failedRuns({ ...result, tests }).map(({ summary }) => summary)).toEqual(['It is wrong.']);
});
