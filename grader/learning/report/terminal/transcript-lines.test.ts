import { expect, test } from 'vitest';
import type { RunEnding, RunTranscript } from '../../../explain/run-transcript.ts';
import type { CondensedEvent } from '../../../explain/transcript/condense-trace.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { plain, type ReportOptions } from './layout/paint.ts';
import { runTranscriptLines, divergenceLines } from './transcript-lines.ts';

const event = (number: number, node = 'S1', isQuiet = false): CondensedEvent => ({
  number,
  at: number,
  nodes: [node],
  text: `event of ${node}`,
  more: [],
  ...(isQuiet && { isQuiet }),
});
const runOf = (events: readonly CondensedEvent[], ending?: RunEnding): RunTranscript => ({
  during: '',
  events: 0,
  hash: '',
  lines: [],
  story: events,
  ...(ending && { ending }),
});
const linesOf = (run: RunTranscript, wrong?: CondensedEvent): readonly string[] =>
  runTranscriptLines(run, {
    width: 60,
    paint: plain,
    isFull: false,
    shortensLongRun: true,
    ...(wrong?.number !== undefined && {
      mark: { event: wrong.number, cause: { function: 'onVote', did: 'leads', should: 'waits' } },
    }),
  });
const numbersIn = (lines: readonly string[]): readonly number[] =>
  lines.flatMap((line) => /^. +#(\d+) /.exec(line)?.[1] ?? []).map(Number);
const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

test('annotates the faulty step with its cause and the last event with the violation', () => {
  const lines = linesOf(runOf([event(1), event(2)], { summary: 'Two lead.', nodes: ['S1'], isEvent: true }), event(1));
  expect(lines).toEqual([
    '▶ #1  1 ms  event of S1',
    '            Where it goes wrong: onVote',
    '              Your code:     leads',
    '              Correct code:  waits',
    '✗ #2  2 ms  event of S1',
    '            Two lead.',
  ]);
});

test('collapses consecutive events that change nothing into one line', () => {
  const events = [event(1), ...range(2, 9).map((n) => event(n, 'S1', true)), event(10)];
  expect(linesOf(runOf(events))).toEqual([
    expect.stringContaining('#1 '),
    expect.stringContaining('… events 2 to 9: nothing changes'),
    expect.stringContaining('#10 '),
  ]);
});

test('shows only the end of a long run and the events around the faulty step', () => {
  const events = range(1, 200).map((n) => event(n));
  const lines = linesOf(runOf(events), events[49]);
  expect(numbersIn(lines)).toEqual([...range(46, 54), ...range(181, 200)]);
});

test("shows the stuck server's last events for a liveness failure", () => {
  const events = [...range(1, 30).map((n) => event(n, 'S1')), ...range(31, 200).map((n) => event(n, 'S2'))];
  const rule = { id: 'LIVE', name: 'Progress', source: 'a paper' };
  expect(numbersIn(linesOf(runOf(events, { summary: 'S1 waits.', rule, nodes: ['S1'], isEvent: false })))).toEqual([
    ...range(11, 30),
    200,
  ]);
});

test('keeps the last deliveries to the stuck server, although they change nothing', () => {
  const events = range(1, 30).map((n) => event(n, 'S3', true));
  const stall = { node: 'S3', lines: [], evidence: [7], lastDeliveries: [15, 16] };
  const rule = { id: 'LIVE', name: 'Progress', source: 'a paper' };
  const ending = { summary: 'S1 waits.', rule, nodes: ['S1'], isEvent: false, stall };
  expect(numbersIn(linesOf(runOf(events, ending)))).toEqual([7, 15, 16, 30]);
});

test('does not claim that nothing changes if private state does', () => {
  const events = [...range(1, 9).map((n) => ({ ...event(n, 'S1', true), changed: ['own'] })), event(10)];
  expect(linesOf(runOf(events))[0]?.trim()).toBe('… events 1 to 9');
});

test('prints a transcript without events, such as a table of metrics, as it is', () => {
  const run = { during: '', events: 4, hash: '', lines: ['          Raft', 'messages  12', '', '\u001b[2J'] };
  expect(linesOf(run)).toEqual(['            Raft', '  messages  12', '', '  \\u{1b}[2J']);
});

const first = { number: 6, at: 3, text: 'S1 starts', more: [] };
const second = { number: 7, at: 12, text: 'S1 gets a message that is long', more: ['S1 leads'] };

function compare(own: object, reference: object) {
  const resultOf = (run: object) =>
    ({
      tests: [{ name: 'elects', transcripts: [{ during: 'a run', seed: 1, lines: [], ...run }] }],
    }) as unknown as TaskResult;
  return divergenceLines(resultOf(own), resultOf(reference), { paint: plain, width: 42 } as ReportOptions).slice(3);
}

test('starts at the event that differs, and indents wrapped text past the number and the time', () => {
  const headline = ['      #7    12 ms  S1 gets a message that', '                     is long'];
  expect(compare({ entries: [first, second] }, { entries: [first, { ...second, more: [] }] })).toEqual([
    ...headline,
    '                     S1 leads',
    '  and the reference:',
    ...headline,
  ]);
});

test('says so if one run ends earlier', () => {
  expect(compare({ entries: [first] }, { entries: [first, second] })[0]).toBe('  (the run is over)');
  expect(compare({ entries: [first, second] }, { entries: [first] }).at(-1)).toBe('  (the run is over)');
});

test('shows a table from its heading', () => {
  expect(compare({ lines: ['messages', '12'] }, { lines: ['messages', '14'] }).slice(0, 2)).toEqual([
    '  messages',
    '  12',
  ]);
});
