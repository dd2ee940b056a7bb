import { afterEach, expect, test } from 'vitest';
import { takeGuardViolation } from './guard.ts';
import { countItems, checkEffectCount, countIteration, resetStepLimits } from './step-limits.ts';

const WORK_MAX = 50_000;
const COST = 20;

const logOf = (length: number) => ({ log: Array.from({ length }, () => ({ term: 1, command: { key: 'x' } })) });

function iterate(times: number, cost = COST, workMax = WORK_MAX) {
  for (let nth = 1; nth <= times; nth++) countIteration(nth, cost, workMax);
}

afterEach(() => void takeGuardViolation());

test('counts the items of collections and dictionaries, but not the fields of records', () => {
  const store = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`key ${i}`, i]));
  expect(countItems({ ...logOf(7), store, sessions: new Map([['C1', new Set([1, 2])]]), term: 3 })).toBe(7 + 40 + 3);
});

test("keeps the task's limit for a small input", () => {
  resetStepLimits(logOf(5));
  expect(() => iterate(Infinity)).toThrow('Endless loop: the code was stopped after 2,500 iterations in one call.');
});

test('allows quadratic work on a large input, and names the input when that is exceeded', () => {
  resetStepLimits(logOf(100));
  expect(() => iterate(3 * 100 ** 2)).not.toThrow();
  expect(() => iterate(100 ** 3)).toThrow(/^Endless loop, or too slow for an input of 100 items: /);
});

test.each([
  ['a huge input', logOf(10_000), false],
  ['hasLargeInput', undefined, true],
])('with %s, stops an arithmetic loop at 80 times the usual count', (_, input, hasLargeInput) => {
  resetStepLimits(input, hasLargeInput);
  expect(() => iterate(Infinity, 1, 1000)).toThrow('after 80,000 iterations');
});

test('allows effects in proportion to the input', () => {
  resetStepLimits(logOf(2000));
  expect(() => checkEffectCount(3 * 2000)).not.toThrow();
  resetStepLimits(logOf(5));
  expect(() => checkEffectCount(3 * 2000)).toThrow('Endless loop');
});
