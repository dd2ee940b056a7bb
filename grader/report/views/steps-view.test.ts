import { expect, test } from 'vitest';
import type { TaskResult, TestResult } from '../../results/model.ts';
import { hintsForCounterexample } from './hint-sequence.ts';
import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import { stepsView } from './steps-view.ts';

const steps = [
  { title: 'Send', functions: ['send'] },
  { title: 'Receive', functions: ['receive'] },
  { title: 'Survive a crash', functions: ['send'], example: 'crash' },
  { title: 'Compact', functions: ['send'] },
];
const TESTS = [
  ['sends', 1, 'unit'],
  ['receives', 2, 'unit'],
  ['exchanges', 2, 'cluster'],
  ['crash', 3, 'cluster'],
  ['random crashes', 3, 'cluster'],
  ['stays small', 4, 'cluster'],
  ['random compactions', 4, 'cluster'],
] as const;

function resultWith(failing: readonly string[], blamed: string | undefined): TaskResult {
  const tests = TESTS.map(([name, step, suite]): TestResult => {
    const base = { name, step, suite, source: '', points: 1, runs: 1, events: 1 };
    return failing.includes(name)
      ? { ...base, verdict: 'fail', failure: { summary: '' } }
      : { ...base, verdict: 'pass' };
  });
  const cause = blamed === undefined ? {} : { cause: { function: blamed } };
  return { task: 'task-01-relay', title: '', file: '', steps, tests, points: 0, maxPoints: 0, ...cause };
}

const UNWRITTEN = ['crash', 'random crashes', 'stays small'];

test.each([
  ['a run fails before later steps are written', ['exchanges', ...UNWRITTEN], undefined, 2, 'step 1 passes'],
  ['that run blames an earlier function', ['exchanges', ...UNWRITTEN], 'send', 2, ''],
  ['a run fails after later steps are written', ['exchanges'], undefined, undefined, undefined],
  ['that run blames a function of its step alone', ['exchanges'], 'receive', 2, 'steps 1, 3 and 4 pass'],
  ['a run blames a function that several steps change', ['random crashes'], 'send', undefined, undefined],
  ['a table fails after later steps are written', ['receives'], undefined, 2, 'steps 1, 3 and 4 pass'],
  ['that table blames another step’s function', ['receives'], 'send', undefined, undefined],
  ['the lesson’s example fails', ['crash'], undefined, 3, 'steps 1, 2 and 4 pass'],
  [
    'the example passes, and an earlier function fails',
    ['random crashes', 'stays small'],
    'receive',
    undefined,
    undefined,
  ],
])('the report and the hints agree on the step if %s', (_name, failing, blamed, step, passing) => {
  const result = resultWith(failing, blamed);
  const view = stepsView(result);
  expect([view?.heading.match(/\d/)?.[0], view?.passing]).toEqual([step?.toString(), passing]);
  const advice = { kind: 'counterexample', test: counterexampleOf(result) as FailedTestResult, others: [] } as const;
  const [, rule] = hintsForCounterexample(advice, result).hints;
  expect(rule).toContain(step === undefined ? 'Read the lesson' : `Read step ${step} of the lesson`);
});

test('a step with a new function counts as written once half of its tests pass', () => {
  const result = resultWith(['exchanges', ...UNWRITTEN], undefined);
  const withNewFunction = steps.with(3, { title: 'Compact', functions: ['compact'] });
  expect(stepsView(result)).not.toBeNull();
  expect(stepsView({ ...result, steps: withNewFunction })).toBeNull();
});
