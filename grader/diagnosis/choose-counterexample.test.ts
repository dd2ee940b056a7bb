import { expect, test } from 'vitest';
import type { TaskResult, TestResult } from '../results/model.ts';
import { chooseCounterexample } from './choose-counterexample.ts';
import type { Mistake } from './mistake.ts';

const failing = (name: string, blamed: string, events: number): TestResult => ({
  name,
  suite: 'cluster',
  source: '',
  points: 1,
  verdict: 'fail',
  runs: 1,
  events,
  failure: { summary: name, events, cause: { function: blamed } },
});
const tests = [failing('long', 'vote', 9), failing('short', 'vote', 3), failing('unrelated', 'count', 1)];
const result: TaskResult = { task: 'task-01-a', title: '', file: '', tests, points: 0, maxPoints: 3 };

function chooseWithEvidenceIn(name: string) {
  const signals: Mistake['signals'] = [{ kind: 'test', weight: 4, says: 'fails', seen: ({ failed }) => failed(name) }];
  const { counterexample, diagnoses } = chooseCounterexample(
    result,
    [{ mistake: 'X', title: '', signs: [{ kind: 'test', says: 'fails' }] }],
    [{ id: 'X', signals } as Mistake],
  );
  return [counterexample?.name, diagnoses[0]?.foundIn];
}

test('prefers the failure that shows the diagnosed mistake to a simpler one', () => {
  expect(chooseWithEvidenceIn('long')).toEqual(['long', undefined]);
});

test('separates a mistake whose only evidence is a failure of another function', () => {
  expect(chooseWithEvidenceIn('unrelated')).toEqual(['short', 'unrelated']);
});
