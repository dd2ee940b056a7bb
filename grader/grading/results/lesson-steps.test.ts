import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { counterexampleOf } from './counterexample.ts';
import { firstOpenStep } from './lesson-steps.ts';
import { stepProgress } from './step-progress.ts';

test.each([
  ['+- - . -', 'failing untested untested untested', '1.2'],
  ['+ + . -', 'passed passed unwritten untested', undefined],
  ['+ - + -', 'passed failing passed untested', '2.1'],
  ['+  + -', 'passed untested passed failing', '4.1'],
])('the tests "%s" make the steps %s', (marks, statuses, shown) => {
  const result = steppedResult(marks);
  expect(
    stepProgress(result)
      .map(({ status }) => status)
      .join(' '),
  ).toBe(statuses);
  expect(counterexampleOf(result)?.name).toBe(shown);
});

test("a course's test holds a step back if it fails, but not if it stops at a later stub", () => {
  const stepWithAdded = (marks: string) => {
    const result = steppedResult(marks);
    return firstOpenStep({
      ...result,
      tests: result.tests.map((one) => (one.name === '1.2' ? { ...one, added: true } : one)),
    });
  };
  expect(['+- + . -', '+. + . -'].map(stepWithAdded)).toEqual([1, 3]);
});

test('hidden state is shown before the wrong rows that it causes in the same step', () => {
  const result = steppedResult('--');
  const failures = [{ rows: [{ name: 'a row', got: '1' }] }, { finding: 'G-HIDDEN-STATE' }];
  const tests = result.tests.map((one, i) => ({ ...one, failure: fakeFailure({ summary: '', ...failures[i] }) }));
  expect(counterexampleOf({ ...result, tests })?.name).toBe('1.2');
});

test('a stored result keeps the counterexample that its diagnoses are about', () => {
  expect(counterexampleOf({ ...steppedResult('- -'), counterexample: '2.1' })?.name).toBe('2.1');
});
