import { expect, test } from 'vitest';
import { adviceFor } from '../../../grading/diagnosis/advice.ts';
import type { Slip } from '../../../explain/slips/slip.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { hintsFor } from './hint-sequence.ts';
import { hintsForSlip, namedMistakes } from './slip-hints.ts';
import { hintForTypeError } from './type-errors-view.ts';
import { taskView } from './view.ts';

const slip: Slip = { kind: 'fall-through', line: 61, otherLine: 62 };
const diagnosed = steppedResult('+ -', 'X-ONE');
const path = { excerpt: [], calls: [], uncalled: [], usedFields: [], slip };
const result: TaskResult = {
  ...diagnosed,
  tests: diagnosed.tests.map((one) => (one.failure ? { ...one, failure: fakeFailure({ ...one.failure, path }) } : one)),
};

test('a slip takes the place of the catalogued mistake, in the report and in the hints', () => {
  expect(taskView(result, '/').diagnoses).toMatchObject([
    { lead: 'Most likely', title: 'the switch falls through from line 61 into the next case' },
  ]);
  const advice = adviceFor(result);
  const hints =
    advice.kind === 'mistake' ? hintsFor(result, advice, { catalogue: { mistakes: [], checklist: [] } }) : undefined;
  expect(hints?.hints[0]?.paragraphs[0]).toContain('The case that ran line 61');
  expect(JSON.stringify(hints?.hints)).not.toContain('X-ONE');
});

test('a type error that is the cause leaves no other name', () => {
  const typeErrors = [{ line: 3, kind: 'lint', message: 'Write `of`.', isCause: true }] as const;
  expect(namedMistakes({ ...result, typeErrors })).toEqual([]);
  expect(hintsForSlip({ ...result, typeErrors })).toBeUndefined();
});

test('a planned failure leaves the slip to the hints', () => {
  const planned = { ...result, isPlannedFailure: true } as const;
  expect(taskView(planned, '/').diagnoses).toEqual([]);
  expect(hintsForSlip(planned)?.map(({ title }) => title)).toEqual(['a question', 'the fix']);
});

test("an error in TypeScript's own words has a hint, if it is the cause", () => {
  const error = { line: 3, message: 'No such field.' };
  const hint = hintForTypeError({ ...diagnosed, typeErrors: [{ ...error, isCause: true }] });
  expect(hint?.paragraphs).toEqual([expect.stringMatching(/^Correct line 3 first\. .*misspelled field/)]);
  expect(hintForTypeError({ ...diagnosed, typeErrors: [error] })).toBeUndefined();
});

test.each([
  ['RangeError', 'Maximum call stack size exceeded', true],
  ['InternalError', 'too much recursion', true],
  ['RangeError', 'Invalid array length', false],
])('%s: %s takes the place of the catalogued mistake: %s', (name, message, isRecursion) => {
  const failure = { summary: `The code threw ${name}: ${message}`, error: { name } };
  const thrown = {
    ...diagnosed,
    tests: diagnosed.tests.map((one) => (one.failure ? { ...one, failure: fakeFailure(failure) } : one)),
  };
  expect(namedMistakes(thrown)).toHaveLength(isRecursion ? 0 : 1);
  expect(hintsForSlip(thrown)?.[0]?.paragraphs[0]?.includes('calls itself') ?? false).toBe(isRecursion);
});
