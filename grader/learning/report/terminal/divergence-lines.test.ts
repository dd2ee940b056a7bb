import { expect, test } from 'vitest';
import type { TaskResult } from '../../../grading/results/model.ts';
import { divergenceLines } from './divergence-lines.ts';
import { plain, type ReportOptions } from './paint.ts';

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
