import { expect, test } from 'vitest';
import { counterexampleOf, type FailedTestResult } from '../../../grading/results/counterexample.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { hintsFor } from './hint-sequence.ts';
import { stepsView, describeSetback } from './steps-view.ts';

test.each([
  ['+- - . -', 1, ''],
  ['+ - . -', 2, 'step 1 passes'],
  ['+ - + +', 2, 'steps 1, 3 and 4 pass'],
])('the report and the hints agree on the step after the tests "%s"', (marks, step, passing) => {
  const result = steppedResult(marks);
  const view = stepsView(result);
  expect([view?.heading.match(/\d/)?.[0], view?.passing]).toEqual([step.toString(), passing]);
  const advice = { kind: 'counterexample', test: counterexampleOf(result) as FailedTestResult, others: [] } as const;
  const sequence = hintsFor(result, advice, { catalogue: { mistakes: [], checklist: [] } });
  expect(sequence?.hints[0]?.paragraphs[0]).toContain(`step ${step} of the lesson`);
});

/** Step 1 fails in an example with these calls. The function `second` belongs to step 3. */
function setbackOf(reachedStep: number, calls: readonly string[], uncalled: readonly string[] = []): string {
  const result = steppedResult('- + + +');
  const path = {
    excerpt: [],
    calls: calls.map((name) => ({ functions: [name], lines: [] })),
    uncalled,
    usedFields: [],
  };
  const tests = result.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ ...one.failure, example: [], path }) } : one,
  );
  return describeSetback({ ...result, tests, reachedStep });
}

test('names the new function that ran, and the older one that calls it', () => {
  expect(setbackOf(3, ['first'])).toBe(
    'Step 1 passed before, and you had reached step 3. This failure runs the function second from step 3. Either your change is wrong, or it has exposed an older bug in first or its helpers.',
  );
});

test('says no more than the failure shows', () => {
  expect(setbackOf(3, ['first', 'third'])).toMatch(/an older bug\.$/);
  expect(setbackOf(3, ['first'], ['second'])).toBe('Step 1 passed before, and you had reached step 3.');
  expect(setbackOf(5, ['first'])).toBe('Step 1 passed before.');
  expect(describeSetback(steppedResult('- + + +'))).toBe('');
});
