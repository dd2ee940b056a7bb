import { expect, test } from 'vitest';
import type { CallPath } from '../../harness/localize/path/call-path.ts';
import { pathView } from './path-view.ts';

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
])('the title of a call with %j says when it ran', ([fields, inChain, alone]) => {
  const path = { functions: ['countVote'], lines: [], ...fields };
  expect(pathView(path, { isChain: true }).title).toBe(inChain);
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
