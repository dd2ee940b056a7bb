import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shrinkList } from './shrink.ts';

type Judge = (candidate: readonly number[]) => readonly number[] | null;

const shrink = (
  items: readonly number[],
  evaluate: Judge,
  width = 1,
  isBudgetSpent = (): boolean => false,
): Promise<readonly number[]> =>
  shrinkList(items, { attempt: async (candidate) => candidate, evaluate, isBudgetSpent, width });

/** Fails as long as the candidate contains all the culprits. */
const failsWith =
  (culprits: readonly number[]): Judge =>
  (candidate) =>
    culprits.every((one) => candidate.includes(one)) ? candidate : null;

test('returns exactly the items needed to fail, in order', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(99), { maxLength: 6 }), async (culprits) => {
      const items = Array.from({ length: 100 }, (_, i) => i);
      expect(await shrink(items, failsWith(culprits))).toEqual([...culprits].sort((a, b) => a - b));
    }),
    { seed: 1 },
  );
});

test('gives the same result with concurrent attempts, for any predicate and budget', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.nat(40), { maxLength: 5 }),
      fc.nat(60),
      fc.integer({ min: 2, max: 9 }),
      async (culprits, attemptsMax, width) => {
        const items = Array.from({ length: 41 }, (_, i) => i);
        // Also fails when the length is a multiple of 3, so the outcome depends on earlier removals.
        const bounded = (): Judge => {
          let tried = 0;
          const judge = failsWith(culprits);
          return (candidate) =>
            ++tried > attemptsMax ? null : (judge(candidate) ?? (candidate.length % 3 === 0 ? candidate : null));
        };
        expect(await shrink(items, bounded(), width)).toEqual(await shrink(items, bounded(), 1));
      },
    ),
    { seed: 1 },
  );
});

test('immediately drops items that an attempt did not need', async () => {
  let attempts = 0;
  const result = await shrink([1, 2, 3, 4, 5, 6, 7, 8], (candidate) => {
    attempts++;
    return candidate.includes(1) ? [1] : null;
  });
  expect(result).toEqual([1]);
  expect(attempts).toBeLessThan(5);
});

test('stops when the budget is spent', async () => {
  let attempts = 0;
  const judge: Judge = (candidate) => {
    attempts++;
    return candidate.length > 0 ? candidate : null;
  };
  const result = await shrink(
    Array.from({ length: 64 }, (_, i) => i),
    judge,
    1,
    () => attempts >= 2,
  );
  expect(attempts).toBe(2);
  expect(result.length).toBeGreaterThan(0);
});

test('returns the whole list if no candidate fails', async () => {
  expect(await shrink([1, 2, 3], () => null)).toEqual([1, 2, 3]);
});

test('an empty list stays empty', async () => {
  expect(await shrink([], (candidate) => candidate)).toEqual([]);
});
