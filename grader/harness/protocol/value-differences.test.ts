import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { describeDifferences } from './value-differences.ts';

const padding = 'long enough not to be shown whole';

test.each<[unknown, unknown, string]>([
  [{ a: 1, padding }, { padding, a: 1 }, ''],
  [{ a: '1', padding }, { a: 1, padding }, 'x.a is "1"; expected 1'],
  [{ a: undefined, padding }, { padding }, 'x.a is undefined; expected it to be absent'],
  [[padding], [padding, 2], 'x.length is 1; expected 2\nx[1] is missing; expected 2'],
  [new Map([[1, padding]]), new Map([[1, 'b']]), `x.get(1) is "${padding}"; expected "b"`],
  [new Set([padding]), new Set([padding, 3]), 'x.has(3) is false; expected true'],
  [{ 7: { round: 1, id: 'S1' }, padding }, { 7: { round: 2, id: 'S1' }, padding }, 'x[7] is 1.S1; expected 2.S1'],
  [{ round: '1', id: 'S1' }, { round: 1, id: 'S1' }, 'x is {round: "1", id: "S1"}; expected 1.S1'],
  ['abcdef0000000001', 'abcdef0000000002', 'x is "abcdef0000000001"; expected "abcdef0000000002"'],
])('compares %o with %o', (got, expected, text) => {
  expect(describeDifferences('x', got, expected)).toBe(text);
});

test('counts the differences after the first few', () => {
  const lines = describeDifferences('x', Array(20).fill(0), Array(20).fill(1)).split('\n');
  expect(lines.slice(3)).toEqual(['x[3] is 0; expected 1', '(16 more differences)']);
});
