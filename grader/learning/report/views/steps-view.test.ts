import { expect, test } from 'vitest';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { hintsFor } from './hint-sequence.ts';
import { counterexampleOf, type FailedTestResult } from '../../../grading/results/counterexample.ts';
import { stepsView } from './steps-view.ts';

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
