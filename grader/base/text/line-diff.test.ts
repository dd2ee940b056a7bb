import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lineDiff } from './line-diff.ts';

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
