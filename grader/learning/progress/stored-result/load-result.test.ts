import { expect, test } from 'vitest';
import { everyOutcome } from '../../../testing/every-outcome.ts';
import { loadResult } from './load-result.ts';

const TASK = 'task-03-commitment';
const [OLD, NAME] = ['never takes commitIndex back', 'advances commitIndex, and never lowers it'];
const fields = { suite: 'unit', source: '', points: 1, verdict: 'fail', runs: 0, events: 0 };

const stored = (test: object, rest: object = {}) => ({
  task: TASK,
  title: '',
  file: 'commitment.ts',
  points: 0,
  maxPoints: 1,
  tests: [{ name: NAME, ...fields, ...test }],
  ...rest,
});

const namedAs = (name: string, title?: string) =>
  stored(
    { name, ...(title && { title }) },
    {
      counterexample: name,
      steps: [{ title: 'Commit', functions: [], example: name }],
      standIns: [{ task: 'task-01', fails: { test: name, summary: '' } }],
    },
  );

test.each([undefined, NAME, 'a wording in between'])('a reworded test with the title %j gets its one name', (title) => {
  expect(loadResult(namedAs(OLD, title))).toStrictEqual(namedAs(NAME));
});

test("a course's test keeps its name and title, even if a shipped test once had that name", () => {
  for (const result of [stored({ name: OLD, title: 'ours', added: true }), { ...namedAs(OLD, 'ours'), task: 'copy' }])
    expect(loadResult(result)).toStrictEqual(result);
});

test('a mistake that only another test showed becomes unconfirmed', () => {
  const [fitting, separate] = ['A', 'B'].map((mistake) => ({ mistake, title: mistake, signals: [] }));
  const result = loadResult(stored({}, { diagnoses: [{ ...separate, foundIn: OLD }, fitting] }));
  expect([result?.diagnoses, result?.unconfirmedMistakes]).toEqual([[fitting], [separate]]);
});

test.each([
  ['lost-update', false],
  ['default-sort', true],
])('the slip %s marks its line: %s', (kind, isKept) => {
  const path = { excerpt: [], calls: [], uncalled: [], usedFields: [], slip: { kind, line: 4 } };
  const place = { kind: 'line', proof: 'slip', line: 4 };
  const { failure } = loadResult(stored({ failure: { summary: '', path, place } }))?.tests[0] ?? {};
  expect([failure?.place, failure?.path?.slip]).toEqual(isKept ? [place, path.slip] : [undefined, undefined]);
});

test.each([
  [7, { seed: 7 }],
  [10_000_000_007, { seed: 7 }],
  [20_000_000_007, { seed: 7, scenario: 'a search' }],
])('the seed %i becomes %j', (seed, expected) => {
  const failure = { kind: 'check', summary: '', during: 'a search; 3 servers' };
  expect(loadResult(stored({ failure: { ...failure, seed } }))?.tests[0]?.failure).toEqual({ ...failure, ...expected });
});

test("a result in today's shape is unchanged", () => {
  const results = everyOutcome.tasks.map((result) => ({ ...result, task: 'copy' }));
  expect(results.map(loadResult)).toEqual(results);
});
