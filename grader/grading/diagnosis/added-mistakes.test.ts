import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { nameMistakes } from './name-mistakes.ts';

function table(name: string, ...rows: readonly string[]): FailedTestResult {
  const failure = { summary: '', rows: rows.map((row) => ({ name: row, mismatch: { kind: 'value', actual: 1 } })) };
  return {
    name,
    suite: 'unit',
    source: '',
    points: 1,
    verdict: 'fail',
    runs: 1,
    events: 0,
    failure: fakeFailure(failure),
  };
}

const shown = table('shipped', 'first', 'second');
const courseTest = { ...table('ours', 'third'), added: true } as const;

/** A mistake whose id starts with OURS is the course's. */
function mistake(id: string, ...tests: readonly FailedTestResult[]): LoadedMistake {
  const outcomes = [mutantOutcomeOf({ tests: tests.length > 0 ? tests : [shown] }, undefined)];
  return { id, title: id, task: 'task-01-a', file: '', outcomes, ...(id.startsWith('OURS') && { added: true }) };
}

function named(mistakes: readonly LoadedMistake[], tests = [shown]): readonly string[] {
  const result: TaskResult = { task: 'task-01-a', title: '', file: '', tests, points: 0, maxPoints: 1 };
  return nameMistakes(result, shown, mistakes).map((one) => one.mistake);
}

test.each([
  ['A OURS', 'OURS A'],
  ['A B OURS', 'OURS'],
  ['A OURS-1 OURS-2', 'OURS-1 OURS-2'],
  ['OURS-1 OURS-2 OURS-3', ''],
  ['A B C', ''],
])('of %s, which fail alike, names "%s"', (ids, expected) => {
  expect(named(ids.split(' ').map((id) => mistake(id))).join(' ')).toBe(expected);
});

test("a course's signature comes before a shipped mistake's signals", () => {
  const signals = [{ kind: 'test', weight: 4, says: 'a row fails', seen: () => true }] as const;
  const shipped = { ...mistake('A', table('shipped', 'first')), signals };
  expect(named([shipped])).toEqual(['A']);
  expect(named([shipped, mistake('OURS')])).toEqual(['OURS']);
});

test("a course's mistake loses to a closer one, but not because it also fails the course's tests", () => {
  expect(named([mistake('A'), mistake('OURS', table('shipped', 'first'))])).toEqual(['A']);
  expect(named([mistake('A'), mistake('OURS', shown, courseTest)], [shown, courseTest])).toEqual(['OURS', 'A']);
});
