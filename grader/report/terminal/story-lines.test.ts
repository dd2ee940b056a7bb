import { expect, test } from 'vitest';
import type { RunEnding, ToldRun } from '../../harness/suite/outcome.ts';
import type { Scene } from '../../harness/telling/story.ts';
import { plain } from './paint.ts';
import { storyLines, transcriptLine } from './story-lines.ts';

const event = (number: number, node = 'S1', isQuiet = false): Scene => ({
  number,
  at: number,
  nodes: [node],
  text: `event of ${node}`,
  more: [],
  ...(isQuiet && { isQuiet }),
});
const toldOf = (story: readonly Scene[], ending?: RunEnding): ToldRun => ({
  during: '',
  events: 0,
  hash: '',
  lines: [],
  story,
  ...(ending && { ending }),
});
const linesOf = (told: ToldRun, wrong?: Scene): readonly string[] =>
  storyLines(told, {
    width: 60,
    paint: plain,
    isFull: false,
    isCut: true,
    file: 'a.ts',
    wrong,
    cause: { function: 'onVote', did: 'leads', should: 'waits' },
  });
const numbersIn = (lines: readonly string[]): readonly number[] =>
  lines.flatMap((line) => /^. +#(\d+) /.exec(line)?.[1] ?? []).map(Number);
const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

test('the wrong step says what was done and what is correct, and the last event what it broke', () => {
  const lines = linesOf(toldOf([event(1), event(2)], { summary: 'Two lead.', nodes: ['S1'], isEvent: true }), event(1));
  expect(lines).toEqual([
    '▶ #1  1 ms  event of S1',
    '            Where it goes wrong: onVote',
    '              It did:   leads',
    '              Correct:  waits',
    '✗ #2  2 ms  event of S1',
    '            Two lead.',
  ]);
});

test('a long stretch that changes nothing is one line', () => {
  const story = [event(1), ...range(2, 9).map((n) => event(n, 'S1', true)), event(10)];
  expect(linesOf(toldOf(story))).toEqual([
    expect.stringContaining('#1 '),
    expect.stringContaining('… events 2 to 9: nothing changes'),
    expect.stringContaining('#10 '),
  ]);
});

test('a long run is told by its end, and by what is around the wrong step', () => {
  const story = range(1, 200).map((n) => event(n));
  const lines = linesOf(toldOf(story), story[49]);
  expect(numbersIn(lines)).toEqual([...range(46, 54), ...range(181, 200)]);
});

test('where something never came about, the end is what last touched the server that lacks it', () => {
  const story = [...range(1, 30).map((n) => event(n, 'S1')), ...range(31, 200).map((n) => event(n, 'S2'))];
  const rule = { id: 'LIVE', name: 'Progress', source: 'a paper' };
  expect(numbersIn(linesOf(toldOf(story, { summary: 'S1 waits.', rule, nodes: ['S1'], isEvent: false })))).toEqual([
    ...range(11, 30),
    200,
  ]);
});

test('what is too long for a line goes on below its text', () => {
  expect(transcriptLine('    #7    12 ms  S1 sends a message that is long', 40)).toEqual([
    '    #7    12 ms  S1 sends a message that',
    '                   is long',
  ]);
});
