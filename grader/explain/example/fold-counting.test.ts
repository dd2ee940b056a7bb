import { expect, test } from 'vitest';
import { countingPrefix, foldCounting } from './fold-counting.ts';

const items = (...values: unknown[]) =>
  values.map((value, i) => [
    { text: `slot ${i + 1}`, value: i + 1 },
    { text: JSON.stringify(value), value },
  ]);

test('folds values that count along with the counter, also inside strings', () => {
  const counting = items({ key: 'k9', n: 4 }, { key: 'k10', n: 5 }, { key: 'k11', n: 6 });
  expect(foldCounting(countingPrefix(counting))).toEqual(['slot 1 to 3', '…']);
});

test('stops before a value that the reader could not predict', () => {
  expect(countingPrefix(items([1], [2], [3], [5]))).toHaveLength(3);
  expect(countingPrefix(items('k1', 'k2', 'k3', 'x4'))).toHaveLength(3);
  expect(countingPrefix(items('a', 'b', 'c'))).toEqual([]);
});

test('takes the counter from the value, however it is written', () => {
  const numbered = [1, 2, 3].map((value) => [{ text: `entry #${value}`, value }]);
  expect(foldCounting(countingPrefix(numbered))).toEqual(['entry #1 to 3']);
});
