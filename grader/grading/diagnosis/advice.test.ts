import { expect, test } from 'vitest';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import { adviceFor } from './advice.ts';
import type { Diagnosis, TaskResult, TestResult } from '../results/model.ts';

const testResult = (verdict: TestResult['verdict'], failure?: FailureFields): TestResult => {
  return {
    name: verdict,
    suite: 'unit',
    source: 'Raft §5',
    points: 1,
    verdict,
    runs: 1,
    events: 1,
    ...(failure && { failure: fakeFailure(failure) }),
  };
};
const result = (tests: readonly TestResult[], overrides: Partial<TaskResult> = {}): TaskResult => {
  return { task: 'task-01-a', title: 'T', file: 'f.ts', tests, points: 0, maxPoints: 1, ...overrides };
};
const diagnosis = (mistake: string): Diagnosis => ({ mistake, title: mistake, signals: [] });
const notWritten = testResult('learner-error', { summary: 'not yet', finding: 'NOT-WRITTEN' });
const wrong = testResult('fail', { summary: 'wrong' });
const broken = testResult('fail', {
  summary: 'broken',
  rule: { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' },
});

test('gives hints for the top diagnosis', () => {
  const advice = adviceFor(result([testResult('pass'), wrong], { diagnoses: [diagnosis('X'), diagnosis('Y')] }));
  expect(advice).toEqual({ kind: 'mistake', diagnosis: diagnosis('X'), others: [diagnosis('Y')] });
});

test('gives hints for the counterexample if there is no diagnosis', () => {
  const tests = [wrong, { ...broken, name: 'chosen' }];
  expect(adviceFor(result(tests, { counterexample: 'chosen' }))).toEqual({ kind: 'counterexample', test: tests[1] });
  expect(adviceFor(result([notWritten, wrong]))).toMatchObject({ kind: 'counterexample', test: wrong });
});

test('distinguishes passed, unwritten, interrupted and unloadable code', () => {
  expect(adviceFor(result([testResult('pass'), testResult('pass')]))).toEqual({ kind: 'passed' });
  expect(adviceFor(result([testResult('pass'), notWritten]))).toEqual({ kind: 'not-written' });
  expect(adviceFor(result([testResult('pass'), testResult('not-run')]))).toEqual({ kind: 'unfinished' });
  const problem = { kind: 'syntax' as const, message: 'no' };
  expect(adviceFor(result([testResult('not-run')], { problem }))).toEqual({ kind: 'not-loaded', problem });
});
test('picks the simplest failure if the result names no counterexample', () => {
  const cause = { function: 'onAppendEntries' };
  const row = testResult('fail', { summary: 'a row', rows: [{ name: 'r', got: '1' }], cause });
  const run = testResult('fail', { summary: 'a run', step: 7, cause });
  expect(adviceFor(result([run, row], { cause }))).toMatchObject({ test: row });
  expect(adviceFor(result([row], { cause, diagnoses: [diagnosis('X')] }))).toMatchObject({ kind: 'mistake' });
});
