import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { TestResult } from './model.ts';
import { currentStep, stepProgress } from './step-progress.ts';

const steps = [
  { title: 'Send', functions: ['send'] },
  { title: 'Receive', functions: ['receive'] },
  { title: 'Survive faults', functions: ['send'] },
];
const base = { suite: 'unit', source: '', points: 1, runs: 1, events: 1 };
const pass = (step: number): TestResult => ({ ...base, name: `test ${step}`, step, verdict: 'pass' });
const fail = (step: number, cause?: string): TestResult => ({
  ...pass(step),
  verdict: 'fail',
  failure: fakeFailure({ summary: '', ...(cause !== undefined && { cause: { function: cause, isAlone: true } }) }),
});
const stub = (step: number, unwritten: string): TestResult => ({
  ...pass(step),
  verdict: 'fail',
  failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN', unwritten }),
});

test.each([
  ['an untouched file', [stub(1, 'send'), stub(2, 'send'), stub(3, 'send')], 'unwritten untested untested', 1],
  [
    'a test that stops at a later stub',
    [stub(1, 'receive'), stub(2, 'receive'), fail(3)],
    'untested unwritten untested',
    2,
  ],
  ['a stub that only a later test reaches', [pass(1), pass(2), stub(3, 'receive')], 'passed unwritten untested', 2],
  ['steps written out of order', [stub(1, 'send'), pass(2), stub(3, 'send')], 'unwritten passed untested', 1],
  ['a bug in the last step', [pass(1), pass(2), fail(3, 'send')], 'passed passed failing', 3],
  ['an early test that a later function breaks', [fail(1, 'receive'), pass(2), pass(3)], 'failing passed passed', 1],
  ['an edition without the last tests', [pass(1), pass(2)], 'passed passed untested', undefined],
])('finds the step without checkpoints for %s', (_name, tests, statuses, current) => {
  const progress = stepProgress({ steps, tests });
  expect(progress.map(({ status }) => status).join(' ')).toBe(statuses);
  expect(currentStep(progress)?.number).toBe(current);
});

test('a task without steps has no progress', () => {
  const tests = [fail(1), fail(2)];
  expect(stepProgress({ tests })).toEqual([]);
});
