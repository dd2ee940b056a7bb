import { expect, test } from 'vitest';
import { firstLines, padTo, widthOf, wrap } from './wrap.ts';

test.each([
  ['✓ §5.3 → …', 10],
  ['合意 ok', 7],
  ['🎉', 2],
  ['cafe\u0301', 4],
])('%s takes %i columns', (text, columns) => {
  expect(widthOf(text)).toBe(columns);
});

test('pads, splits and truncates wide characters by columns', () => {
  expect(padTo('合意', 6)).toBe('合意  ');
  expect(wrap('票'.repeat(25), 21)).toEqual(['票'.repeat(10), '票'.repeat(10), '票'.repeat(5)]);
  expect(firstLines('票'.repeat(25), 20, 1)).toEqual([`${'票'.repeat(9)}…`]);
});

test('keeps a combining mark with its letter when it splits a word', () => {
  expect(wrap('e\u0301'.repeat(21), 20)).toEqual(['e\u0301'.repeat(20), 'e\u0301']);
});
