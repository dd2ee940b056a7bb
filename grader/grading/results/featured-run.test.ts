import { expect, test } from 'vitest';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import { featuredRun } from './featured-run.ts';
import type { TaskResult } from './model.ts';

type Facts = FailureFields;

const blaming = (name: string): Facts => ({ cause: { function: name, isAlone: true } });
const breaking = (id: string): Facts => ({ rule: { id, name: '', source: '' } });
const run = (servers: number, events: number, facts: Facts = {}): Facts => ({ servers, events, ...facts });
const row: Facts = { rows: [], ...blaming('send') };

/** The first failure is the counterexample. */
function featured(failures: readonly Facts[], rest: Partial<TaskResult> = {}): unknown {
  const base = { suite: 'cluster', source: '', points: 1, runs: 1, events: 1, verdict: 'fail' } as const;
  const tests = failures.map((facts, i) => ({
    ...base,
    name: `${i}`,
    failure: fakeFailure({ summary: '', ...facts }),
  }));
  const found = featuredRun({
    task: 'task-01-a',
    title: '',
    file: '',
    points: 0,
    maxPoints: 0,
    tests,
    counterexample: '0',
    ...rest,
  });
  return found && `${found.test.name}${found.hasOtherCause ? ', another cause' : ''}`;
}

test.each([
  ['no run fails', [row], undefined],
  ['servers count before events', [row, run(7, 5, blaming('send')), run(2, 30), run(2, 20)], '3'],
  ["the smallest cluster's run is very long", [row, run(3, 4000), run(5, 20)], '2'],
  ['the smallest run has another cause', [row, run(2, 5, blaming('receive')), run(5, 20)], '2'],
  ['every run has another cause', [row, run(2, 5, blaming('receive'))], '1, another cause'],
  ['the other function may be innocent', [row, run(2, 5, { cause: { function: 'receive' } })], '1'],
  ["a smaller cluster breaks the shown run's rule", [run(5, 9, breaking('A')), run(3, 20, breaking('A'))], '1'],
  ['a smaller cluster breaks another rule', [run(5, 9, breaking('A')), run(3, 20, breaking('B'))], '0'],
])('chooses the run to draw if %s', (_name, failures, expected) => {
  expect(featured(failures)).toBe(expected);
});

test('draws the run that the lesson discusses', () => {
  expect(featured([run(5, 9), run(3, 9)], { steps: [{ title: '', functions: [], example: '0' }] })).toBe('0');
});

test("features a failed attack's own run", () => {
  expect(featured([{ rows: [], trace: [] }, run(3, 5)])).toEqual(featured([run(3, 5)]));
});
