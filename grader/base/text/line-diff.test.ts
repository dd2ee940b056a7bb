import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lineDiff, differingLines } from './line-diff.ts';

const formatDiff = (first: string, second: string): string[] =>
  lineDiff(first, second).map(({ of, text }) => `${of === 'both' ? ' ' : of === 'first' ? '-' : '+'}${text}`);

test('lists a removed line before its replacement', () => {
  expect(formatDiff('a\nb\nc\n', 'a\nx\nc\n')).toEqual([' a', '-b', '+x', ' c']);
  expect(formatDiff('a\nb\nb\nc\n', 'a\nb\nc\nd\n')).toEqual([' a', ' b', '-b', ' c', '+d']);
});

test('ignores CRLF and a missing final newline', () => {
  expect(formatDiff('a\r\nb', 'a\nb\n')).toEqual([' a', ' b']);
  expect(formatDiff('', 'a\n')).toEqual(['+a']);
});

test('both texts can be reconstructed from the diff', async () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 14 });
  await fc.assert(
    fc.property(lines, lines, (a, b) => {
      const [first, second] = [a, b].map((all) => all.map((line) => `${line}\n`).join('')) as [string, string];
      const diff = lineDiff(first, second);
      const side = (left: 'first' | 'second'): string[] => diff.filter(({ of }) => of !== left).map(({ text }) => text);
      expect(side('second')).toEqual(a);
      expect(side('first')).toEqual(b);
    }),
    { seed: 1 },
  );
});

test('returns every line when the edit limit is exceeded', () => {
  const long = (word: string): string => Array.from({ length: 3000 }, (_, i) => `${word} ${i}\n`).join('');
  const diff = lineDiff(`same\n${long('a')}`, `same\n${long('b')}`);
  expect(diff).toHaveLength(6001);
  expect(diff[0]).toEqual({ of: 'both', text: 'same' });
});

const text = (...lines: string[]): string => lines.map((line) => `${line}\n`).join('');

test('returns the larger of the added and removed line counts', () => {
  expect(differingLines(text('a', 'b', 'c'), text('a', 'b', 'c'))).toBe(0);
  expect(differingLines(text('a', 'x', 'y', 'c'), text('a', 'b', 'c'))).toBe(2);
  expect(differingLines(text('a'), text('a', 'b', 'c'))).toBe(2);
  expect(differingLines(text('b', 'a', 'b', 'c'), text('a', 'b', 'x', 'c'))).toBe(1);
  expect(differingLines('', text('a'))).toBe(1);
  expect(differingLines('a', text('a'))).toBe(0);
});

test('counts inserted lines exactly, at any position', async () => {
  const lines = fc.array(fc.constantFrom<string>('a', 'b', 'c'), { maxLength: 12 });
  const inserted = fc.array(fc.tuple(fc.nat(), fc.constantFrom('new', 'newer')), { maxLength: 6 });
  await fc.assert(
    fc.property(lines, inserted, (base, insertions) => {
      const longer = [...base];
      for (const [position, line] of insertions) longer.splice(position % (longer.length + 1), 0, line);
      expect(differingLines(text(...longer), text(...base))).toBe(insertions.length);
    }),
    { seed: 1 },
  );
});
