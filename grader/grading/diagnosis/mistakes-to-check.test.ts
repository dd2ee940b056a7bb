import { expect, test } from 'vitest';
import type { Place } from '../../explain/findings.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import type { ChecklistItem } from './checklist.ts';
import type { Catalogue, LoadedMistake } from './load-mistakes.ts';
import { mistakesToCheck, withUnconfirmedMistakes } from './mistakes-to-check.ts';

const task = 'task-05-a';
const faultyVote: Place = { kind: 'call', proof: 'trial', function: 'onVote', node: 'S2', number: 4 };

function failing(failure = {}, fields = {}) {
  const base = { name: 'first', title: 'votes once', suite: 'unit', source: 'Raft §5', points: 1, runs: 1, events: 1 };
  return {
    ...base,
    step: 2,
    verdict: 'fail',
    failure: { summary: 'It failed.', ...failure },
    ...fields,
  } as FailedTestResult;
}

function titlesFor(shown: FailedTestResult, catalogue: Catalogue, fields: Partial<TaskResult> = {}) {
  const result = { task, title: '', file: 'a.ts', tests: [shown], points: 0, maxPoints: 1, ...fields };
  return mistakesToCheck(withUnconfirmedMistakes(result, catalogue.mistakes), shown, catalogue.checklist);
}

function catalogueOf(items: readonly ChecklistItem[], mistakes: readonly Partial<LoadedMistake>[] = []): Catalogue {
  return {
    checklist: items.map((item) => ({ task, file: '', ...item })),
    mistakes: mistakes.map((mistake) => ({ task, ...mistake }) as LoadedMistake),
  };
}

test('never lists a mistake of a later step, or of another task', () => {
  const outcomes = [mutantOutcomeOf({ tests: [failing()] }, 2)];
  const catalogue = catalogueOf(
    [
      { title: 'later item', step: 3, tests: ['first'] },
      { title: 'own item', step: 2 },
    ],
    [
      { title: 'later mistake', step: 3, outcomes },
      { title: 'other task', step: 2, task: 'task-06-b', outcomes },
    ],
  );
  expect(titlesFor(failing(), catalogue)).toEqual(['own item']);
});

test("lists an earlier step's item only for the tests that it names, by name or title", () => {
  const catalogue = catalogueOf([
    { title: 'no tests', step: 1 },
    { title: 'other test', step: 2, tests: ['second'] },
    { title: 'by name', step: 1, tests: ['first'] },
    { title: 'by title', step: 1, tests: ['votes once'] },
  ]);
  expect(titlesFor(failing(), catalogue)).toEqual(['by name', 'by title']);
});

test('a function that is proven faulty rules out the mistakes of the others', () => {
  const catalogue = catalogueOf([
    { title: 'timeout', affects: ['onTimeout'] },
    { title: 'vote', affects: ['onVote'] },
  ]);
  expect(titlesFor(failing({ place: faultyVote }), catalogue)).toEqual(['vote']);
  expect(titlesFor(failing(), catalogue)).toEqual(['timeout', 'vote']);
});

/** A failed table. `a=2` is the row `a` with the wrong value 2. */
function table(...rows: string[]) {
  return failing({
    rows: rows.map((row) => row.split('=')).map(([name, actual]) => ({ name, mismatch: { kind: 'result', actual } })),
  });
}

function recorded(title: string, ...mutants: FailedTestResult[]): Partial<LoadedMistake> {
  return { title, step: 2, outcomes: mutants.map((mutant) => mutantOutcomeOf({ tests: [mutant] }, 2)) };
}

test('lists the mistakes that fail the shown row alike, closest first, whatever their words', () => {
  const catalogue = catalogueOf(
    [],
    [
      recorded('It failed', table('a=1')),
      recorded('another value in the shown row', table('a=2', 'b=1', 'c=1')),
      recorded('fails a row that the file passes', table('a=1', 'b=1', 'z=1')),
      recorded('passes the shown row', table('b=1', 'c=1')),
      recorded('has no mutant'),
      recorded('closest', table('z=1'), table('a=1', 'b=1', 'c=2')),
    ],
  );
  expect(titlesFor(table('a=1', 'b=1', 'c=1', 'd=1'), catalogue)).toEqual(['closest', 'It failed']);
  expect(titlesFor(table('y=1'), catalogue)).toEqual([]);
});

test('for a run, lists the mistakes that break its rule in the same way', () => {
  const run = (rule: string, field: string, during: string) =>
    failing({ rule: { id: rule }, wrong: { kind: 'state', path: [field, during] }, during }, { suite: 'cluster' });
  const catalogue = catalogueOf(
    [],
    [
      recorded('another scenario', run('ES', 'votedFor', 'crashes')),
      recorded('another rule', run('LC', 'votedFor', 'a partition')),
      recorded('another field', run('ES', 'role', 'a partition')),
      recorded('fails a row', table('a=1')),
      recorded('the same scenario', run('ES', 'votedFor', 'a partition')),
    ],
  );
  expect(titlesFor(run('ES', 'votedFor', 'a partition'), catalogue)).toEqual(['the same scenario', 'another scenario']);
});

test("lists three, and keeps a place for a course's checklist", () => {
  const mistakes = ['one', 'two', 'three', 'four'].map((title) => recorded(title, table('a=1')));
  expect(titlesFor(table('a=1'), catalogueOf([], mistakes))).toEqual(['one', 'two', 'three']);
  expect(titlesFor(table('a=1'), catalogueOf([{ title: 'ours' }], mistakes))).toEqual(['one', 'two', 'ours']);
});
