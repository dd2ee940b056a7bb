import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { PITFALL_REMARKS } from '../harness/localize/recorder/pitfalls.ts';
import type { Place } from '../harness/suite/outcome.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import { discover } from '../workbook/discover.ts';
import type { ChecklistItem } from './checklist.ts';
import { loadCatalogue, type Catalogue, type LoadedMistake } from './load-mistakes.ts';
import { mistakesToCheck } from './mistakes-to-check.ts';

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
  return mistakesToCheck(result, shown, catalogue);
}

function catalogueOf(items: readonly ChecklistItem[], mistakes: readonly Partial<LoadedMistake>[] = []): Catalogue {
  return {
    checklist: items.map((item) => ({ task, file: '', ...item })),
    mistakes: mistakes.map((mistake) => ({ task, ...mistake }) as LoadedMistake),
  };
}

test('never lists a mistake of a later step, or of another task', () => {
  const catalogue = catalogueOf(
    [
      { title: 'later item', step: 3, tests: ['first'] },
      { title: 'own item', step: 2 },
    ],
    [
      { title: 'later mistake', step: 3 },
      { title: 'other task', step: 2, task: 'task-06-b' },
      { title: 'shared', task: null },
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

test("lists three, each once, and prefers the failure's own step", () => {
  const catalogue = catalogueOf(
    [
      { title: 'earlier', step: 1, tests: ['first'] },
      { title: 'own', step: 2 },
    ],
    [
      { title: 'catalogued', step: 2 },
      { title: 'suggested', step: 2 },
    ],
  );
  const unconfirmedMistakes = [{ mistake: 'X', title: 'suggested', signs: [] }];
  expect(titlesFor(failing(), catalogue, { unconfirmedMistakes })).toEqual(['own', 'suggested', 'earlier']);
});

test('prefers an item that uses the words of the failure', () => {
  const catalogue = catalogueOf([{ title: 'a vote that must count' }, { title: 'the timeout stops growing' }]);
  const [first] = titlesFor(failing({ summary: 'Timeouts must grow, but that one is fixed.' }), catalogue);
  expect(first).toBe('the timeout stops growing');
});

test("prefers an item that a remark in the failure's listing describes", () => {
  const titles = ['a vote is counted twice', 'a ballot is used as a key, so all objects get the same one'];
  const lines = [{ line: 4, lastLine: 4, depth: 0, text: 'String(n)', remark: PITFALL_REMARKS['object-as-text'] }];
  const failure = { summary: 'A vote is lost.', path: { excerpt: [{ functions: ['onVote'], lines }] } };
  expect(titlesFor(failing(failure), catalogueOf(titles.map((title) => ({ title }))))[0]).toBe(titles[1]);
});

test('the wrong field counts for more than a word that all items share', () => {
  const titles = ['a lower term gets a reply', 'the reply has an old term', 'votedFor survives a term'];
  const failure = { summary: 'The reply comes in a higher term.', wrong: { kind: 'state', path: ['votedFor'] } };
  expect(titlesFor(failing(failure), catalogueOf(titles.map((title) => ({ title }))))[0]).toBe(titles[2]);
});

test('a catalogued mistake is ruled out if the file passes a row that its mutants fail', () => {
  const failingRows = (...names: string[]) => failing({ rows: names.map((name) => ({ name, mismatch: {} })) });
  const outcomesFailing = (...names: string[]) => [mutantOutcomeOf({ tests: [failingRows(...names)] }, 2)];
  const catalogue = catalogueOf(
    [],
    [
      { title: 'fails more', step: 2, outcomes: outcomesFailing('a tie', 'a late vote') },
      { title: 'fits', step: 2, outcomes: outcomesFailing('a tie') },
    ],
  );
  expect(titlesFor(failingRows('a tie'), catalogue)).toEqual(['fits']);
});

test('every shipped test has something to check when it fails', async () => {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  const [catalogue, { tasks }] = await Promise.all([loadCatalogue(root), discover(root)]);
  const bare = tasks.flatMap(({ id, manifest }) =>
    manifest.tests
      .filter((one) => titlesFor(failing({}, one), catalogue, { task: id }).length === 0)
      .map(({ name }) => `${id}: ${name}`),
  );
  expect(tasks).not.toEqual([]);
  expect(bare).toEqual([]);
});
