import { expect, test } from 'vitest';
import type { CallPath, ValueOrigin } from '../../../../explain/recorder/call-path.ts';
import { foldListings } from './code-view.ts';
import { notesOf } from './origin-view.ts';
import { noteOf, pathView, type PathView } from './path-view.ts';

test.for<[Partial<CallPath>, string, string]>([
  [{}, 'In countVote', 'What countVote did'],
  [{ node: 'S1', number: 3 }, 'In event #3, countVote on S1', 'What countVote did on S1 in event #3'],
  [
    { isFromAnotherRun: true },
    'In countVote, when the grader repeated the test',
    'What countVote did when the grader repeated the test',
  ],
  [{ calledBy: 'onVote' }, 'In countVote, called by onVote', 'What countVote did'],
  [
    { node: 'S1', number: 3, continues: { number: 1 } },
    'In event #3, countVote on S1, begun in event #1',
    'What countVote did on S1 in event #3',
  ],
  [{ isFromAnotherRun: true, isLaterCall: true }, 'In a later call, countVote', 'What countVote did in a later call'],
])('the title of a call with %j says when it ran', ([fields, inExcerpt, alone]) => {
  const path = { functions: ['countVote'], lines: [], ...fields };
  expect(pathView(path, { claim: 'none' }).title).toBe(inExcerpt);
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

test("a place's title says when it goes wrong, and cites a line inside the function only if it is marked", () => {
  const lines = [{ line: 12, lastLine: 14, depth: 0, text: '', notes: [] }];
  const path = { node: 'S1', number: 3, functions: ['countVote'], firstLine: 10, lines };
  expect(pathView(path, { claim: 'fault' })).toMatchObject({
    title: 'It goes wrong in event #3, in countVote on S1',
    line: 10,
    rows: [{ isMarked: false }],
  });
  expect(pathView(path, { claim: 'fault', markedLine: 13 })).toMatchObject({
    line: 13,
    rows: [{ isMarked: true, note: 'on line 13' }],
  });
});

test('a listing says once when its function continued, and is headed by the call that began it', () => {
  const lines = [{}, { during: 3 }, { during: 3 }].map((one, i) => ({
    ...one,
    line: i + 1,
    lastLine: i + 1,
    depth: 0,
    text: '',
    notes: [],
  }));
  const path = { number: 3, continues: { number: 1 }, functions: ['drain'], lines };
  const { title, rows } = pathView(path, { claim: 'symptom', hasNumberedCalls: true });
  expect(title).toBe('The failure shows in call 1, in drain');
  expect(rows.map(({ divider }) => divider)).toEqual(['', 'it continues after call 3 has begun', '']);
});

test.for<[Omit<ValueOrigin, 'name'>, string]>([
  [{ value: 'true', kind: 'set', line: 41, number: 2 }, 'busy is true, since line 41 set it in event #2'],
  [{ value: 'true', kind: 'set', number: 2 }, 'busy is true, and last changed in event #2'],
  [
    { value: 'true', kind: 'start', number: 2 },
    'busy is true, and nothing has changed it since the restart in event #2',
  ],
])('the origin %j replaces the bare value', ([origin, text]) => {
  const line = {
    line: 1,
    lastLine: 1,
    depth: 0,
    text: '',
    notes: ['busy is true'],
    origins: [{ name: 'busy', ...origin }],
  };
  expect(pathView({ node: 'S1', functions: [], lines: [line] }).rows.flatMap(notesOf)).toEqual([text]);
});

/** Lists lines 1 to 8, of which 4 is the nearest to the failure, and then a helper's line 20, the farthest. */
function listings(markedLine?: number): readonly PathView[] {
  const texts = ['if (a) {', '  b();', '} else {', '  c();', 'd();', 'e();', 'f();', 'g();'];
  const lines = [7, 6, 8, 0, 2, 1, 3, 4].map((rank, i) => {
    const text = texts[i] ?? '';
    return {
      line: i + 1,
      lastLine: i + 1,
      depth: text.search(/\S/),
      text: text.trim(),
      notes: i === 7 ? ['n = 1'] : [],
      rank,
    };
  });
  const helper = [{ line: 20, lastLine: 20, depth: 0, text: '', notes: [], rank: 9 }];
  return [lines, helper].map((one) =>
    pathView({ functions: ['countVote'], lines: one }, { claim: 'none', markedLine }),
  );
}

const shownIn = (folded: readonly PathView[]) =>
  folded.map(({ rows, foldedCount }) => [...rows.map(({ indent, line }) => `${indent}${line}`), foldedCount]);

test('folding keeps the nearest lines with the lines that begin their blocks, and drops a helper without any', () => {
  expect(shownIn(foldListings(listings(), 3))).toEqual([['1', '3', '  4', '5', '6', 4]]);
});

test('folding to two lines prefers those with values', () => {
  expect(shownIn(foldListings(listings(), 2))).toEqual([['  4', '8', 7]]);
});

test('folding never hides the marked line', () => {
  expect(shownIn(foldListings(listings(2), 1))).toEqual([['2', 8]]);
});

test('a single line is not folded', () => {
  expect(foldListings(listings(), 8)).toEqual(listings());
});

test('a listing counts the calls of its function if the example has no numbers', () => {
  const calls = ['apply', 'expire', 'apply'].map((name, i) => ({ functions: [name], lines: [], number: i + 1 }));
  const titlesAmong = (known: readonly CallPath[]) =>
    calls.map((call) => pathView(call, { claim: 'fault', calls: known }).title);
  expect(titlesAmong(calls)).toEqual(
    ['the 1st call of apply', 'expire', 'the 2nd call of apply'].map((text) => `It goes wrong in ${text}`),
  );
  expect(titlesAmong(calls.toReversed())[2]).toBe('It goes wrong in apply');
});

test('leaves out only the note that an origin repeats, under the name by which the line read it', () => {
  const origin = {
    name: 'votedFor',
    readAs: 'state.votedFor',
    value: 'S1',
    kind: 'set',
    eras: ['term 1', 'term 2'],
  } as const;
  const notes = ['state.votedFor is S1', 'candidate is S2, state.votedFor is S1'];
  expect(noteOf({ line: 1, lastLine: 1, text: '', depth: 0, notes, origins: [origin] })).toBe(notes[1]);
});
