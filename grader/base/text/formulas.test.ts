import { expect, test } from 'vitest';
import { isShortExpression, splitAtFormulas } from './formulas.ts';

test.each([
  ['It is 2f + 1 of 3f + 1 replicas.', ['2f + 1', '3f + 1']],
  ['Safety needs 2Q − n ≥ f + 1, so', ['2Q − n ≥ f + 1']],
  ['Its size is ⌊(n + f) / 2⌋ + 1.', ['⌊(n + f) / 2⌋ + 1']],
  ['about 2(n − 1) messages', ['2(n − 1)']],
  ['They are placed 3 + 3 + 1, and x = 2.5.', ['3 + 3 + 1', 'x = 2.5']],
  ["the leader's - a follower's, half + one, term 2 - and more", []],
  ['1 + 2 + 3 + 4 + 5 + 6 + 7 + 8', []],
])('finds the short formulas in %j', (text, formulas) => {
  const parts = splitAtFormulas(text);
  expect(parts.filter((_, i) => i % 2 === 1)).toEqual(formulas);
  expect(parts.join('')).toBe(text);
});

test('short code stays whole, unlike a command or a long expression', () => {
  const whole = ['lastApplied + 1', 'n >= 3 * f + 1', 'put x = 1', 'put x'];
  const others = ['npx grade 3', 'state.lastIncludedIndex + state.log.length'];
  expect([...whole, ...others].filter(isShortExpression)).toEqual(whole);
});
