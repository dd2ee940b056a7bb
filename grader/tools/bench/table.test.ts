import { expect, test } from 'vitest';
import { formatHeader, formatRow } from './table.ts';

const row = { name: 'next', unitMs: 500, cost: { ms: 1000, mb: 99.6 } };

function cellsOf(line: string): readonly string[] {
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}

test('a row has seconds, units and memory', () => {
  expect(cellsOf(formatRow(row))).toEqual(['next', '1.00', '2.0', '100']);
});

test('a comparison measures both revisions in the same unit, and fits its header', () => {
  const line = formatRow({ ...row, before: { ms: 4000, mb: 200 } });
  expect(cellsOf(line).slice(4)).toEqual(['4.00', '8.0', '200', '0.25']);
  for (const header of formatHeader(true).split('\n')) expect(header).toHaveLength(line.length);
});
