import { expect, test } from 'vitest';
import { compareFunctions } from './compare-functions.ts';

const solution = `// The idea.

import { a } from '#harness';

const LIMIT = 2;

export function first(x) {
  // Why.
  return helper(x);
}

/** Helps. */
function helper(x) {
  return x + ' ' + LIMIT;
}

export const second = (x) => x;
`;

test("pairs functions by name, in the solution's order", () => {
  const own = `import { b } from '#harness';
export function second(x) {
  // Step 2.

  return mine(x); /* Later. */
}
const mine = (x) => x;
/** From the starter. */
export function first(
  x
) { return helper(x); }`;
  const { introduction, definitions, pairs, ownHelpers } = compareFunctions(solution, own);
  expect({ introduction, definitions, ownHelpers }).toEqual({
    introduction: ['// The idea.'],
    definitions: ['const LIMIT = 2;'],
    ownHelpers: [{ name: 'mine', line: 7, lines: ['const mine = (x) => x;'] }],
  });
  expect(pairs).toMatchObject([
    { name: 'first', lines: expect.arrayContaining(['  // Why.']) as unknown, own: { line: 9, isSame: true } },
    { name: 'helper', lines: ['/** Helps. */', expect.any(String), expect.any(String), '}'], own: null },
    {
      name: 'second',
      own: { line: 2, isSame: false, lines: ['export function second(x) {', '  return mine(x);', '}'] },
    },
  ]);
});

test('spaces within a string are a difference', () => {
  const { pairs } = compareFunctions(solution, solution.replace("' '", "''"));
  expect(pairs.map(({ own }) => own?.isSame)).toEqual([true, false, true]);
});

test('finds the functions of a file with a syntax error', () => {
  const { pairs } = compareFunctions(solution, 'export function first(x) { return x +; }\nexport const = ');
  expect(pairs.map(({ own }) => own?.line)).toEqual([1, undefined, undefined]);
});
