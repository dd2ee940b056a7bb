import { expect, test } from 'vitest';
import type { CallPath } from '../../harness/localize/path/call-path.ts';
import { foldPath, pathView, type PathView } from './path-view.ts';

test.for<[Partial<CallPath>, string, string]>([
  [{}, 'In countVote', 'What countVote did'],
  [{ node: 'S1', number: 3 }, 'In event #3, countVote on S1', 'What countVote did on S1 in event #3'],
  [
    { isFromAnotherRun: true },
    'When the grader repeated the test, countVote',
    'What countVote did when the grader repeated the test',
  ],
  [{ isLaterCall: true }, 'In a later call, countVote', 'What countVote did in a later call'],
  [
    { node: 'S1', number: 3, continues: { number: 1 } },
    'In event #3, countVote on S1 continues from event #1',
    'What countVote did on S1 in event #3',
  ],
  [{ isFromAnotherRun: true, isLaterCall: true }, 'In a later call, countVote', 'What countVote did in a later call'],
])('the title of a call with %j says when it ran', ([fields, inExcerpt, alone]) => {
  const path = { functions: ['countVote'], lines: [], ...fields };
  expect(pathView(path, { role: 'excerpt' }).title).toBe(inExcerpt);
  expect(pathView(path).title).toBe(alone);
});

test('the event of a line without values is named with the next value', () => {
  const lines = [{ during: 3, notes: [] }, { during: 3, notes: ['term = 2'] }, { notes: [] }, { notes: ['returns 1'] }];
  const { rows } = pathView({
    node: 'S1',
    number: 5,
    functions: ['onElected'],
    lines: lines.map((one, i) => ({ ...one, line: i + 1, lastLine: i + 1, depth: 0, text: '' })),
  });
  expect(rows.map(({ note }) => note)).toEqual(['', '(event #3) term = 2', '', '(event #5) returns 1']);
});

test('a place’s title says when it goes wrong, and cites a line inside the function only if it is marked', () => {
  const lines = [{ line: 12, lastLine: 14, depth: 0, text: '', notes: [] }];
  const path = { node: 'S1', number: 3, functions: ['countVote'], firstLine: 10, lines };
  expect(pathView(path, { role: 'place' })).toMatchObject({
    title: 'It goes wrong in event #3, in countVote on S1',
    line: 10,
    rows: [{ isMarked: false }],
  });
  expect(pathView(path, { role: 'place', markedLine: 13 })).toMatchObject({
    line: 13,
    rows: [{ isMarked: true, note: '(on line 13)' }],
  });
});

/** Lists lines 1 to 6. The least relevant one is line 2, whose helper is line 3. */
function listing(markedLine?: number): PathView {
  const lines = [3, 5, 0, 4, 2, 1].map((rank, i) => ({
    line: i + 1,
    lastLine: i + 1,
    depth: [0, 1, 2][i] ?? 0,
    text: '',
    notes: [],
    rank,
  }));
  return pathView({ functions: ['countVote'], lines }, { role: 'excerpt', markedLine });
}

const shownIn = ({ rows, foldedCount }: PathView) => [rows.map(({ indent, line }) => `${indent}${line}`), foldedCount];

test('folding keeps the most relevant lines in their order, and closes the gaps in their indentation', () => {
  expect(shownIn(foldPath(listing(), 3))).toEqual([['  3', '5', '6'], 3]);
});

test('folding to two lines prefers those with values', () => {
  const path = listing();
  const rows = path.rows.map((row) => (row.line === 1 ? { ...row, note: 'n = 1' } : row));
  expect(shownIn(foldPath({ ...path, rows }, 2))).toEqual([['1', '  3'], 4]);
});

test('folding never hides the marked line', () => {
  expect(shownIn(foldPath(listing(2), 1))).toEqual([['2'], 5]);
});

test('a single line is folded only if others already are', () => {
  expect(foldPath(listing(), 5)).toEqual(listing());
  expect(shownIn(foldPath(foldPath(listing(), 3), 2))).toEqual([['  3', '6'], 4]);
});
