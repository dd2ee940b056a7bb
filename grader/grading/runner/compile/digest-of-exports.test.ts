import { expect, test } from 'vitest';
import { digestOfExports } from './digest-of-exports.ts';

const code = `var LIMIT = 3;
function isLarge(n) { return n > LIMIT; }
function vote(n) { if (isLarge(n)) return 1; }
function tally() { return 0; }
export { vote, tally };`;

test.each([
  ['its own code', 'return 1', 'return 2', true],
  ['a helper', 'n > LIMIT', 'n >= LIMIT', true],
  ["a helper's constant", '= 3', '= 4', true],
  ['another export', 'return 0', 'return 5', false],
  ['a print and a comment', 'return 1;', '{ console.log(tally()); /* Yes. */\nreturn 1; }', false],
])('an edit of %s', (_, before, after, changesDigest) => {
  expect(digestOfExports(code.replace(before, after), ['vote']) !== digestOfExports(code, ['vote'])).toBe(
    changesDigest,
  );
});
