import { expect, test } from 'vitest';
import { missingPairs, possibleSizes } from '../../../testing/harness/missing-pairs.ts';
import { randomFor } from '../../kernel/random.ts';
import { drawSizedRun, gradedSizes, narrowSizes, sizedRuns, type SizeTable } from './sizes.ts';

const table: SizeTable = {
  axes: { servers: [1, 2, 3, 4, 5], lag: [0, 10, 100], clients: ['one', 'many'], traffic: ['none', 'burst'] },
  checkers: ['ES'],
  isPossible: ({ servers, lag }) => servers !== 1 || lag === 0,
  scenarioAt: (size) => ({ name: Object.values(size).join(' '), servers: Number(size['servers']) }),
};

test('covers every possible pair with a fraction of the combinations, and begins with the smallest', () => {
  const sizes = gradedSizes(table);
  expect(missingPairs(table, sizes)).toEqual([]);
  expect(missingPairs(table, sizes.slice(1))).not.toEqual([]);
  expect(sizes.length).toBeLessThan(possibleSizes(table).length / 3);
  expect(sizes.filter((size) => !table.isPossible?.(size))).toEqual([]);
  expect(sizedRuns(table).scenarios[0]?.name).toBe('1 0 one none');
});

test('covers the pairs of random tables with random exclusions', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const random = randomFor(seed, 'table');
    const drawAxis = () => Array.from({ length: random.between(1, 4) }, (_, i) => i);
    const axes = Object.fromEntries(Array.from({ length: random.between(1, 4) }, (_, i) => [`axis${i}`, drawAxis()]));
    const divisor = random.between(2, 6);
    const isPossible = (size: object) => Number(Object.values(size).join('')) % divisor !== 1;
    const drawn = { ...table, axes, isPossible };
    expect(missingPairs(drawn, gradedSizes(drawn)), `seed ${seed}`).toEqual([]);
  }
});

test("a table's costs order its runs", () => {
  const { scenarios } = sizedRuns({ ...table, costOf: ({ servers }) => -servers });
  const counts = scenarios.map(({ servers }) => servers);
  expect(counts).toEqual(counts.toSorted((a, b) => b - a));
});

test('a narrowed table has only the remaining values', () => {
  const lags = gradedSizes(narrowSizes(table, { lag: [0, 100] })).map((size) => size['lag']);
  expect(new Set(lags)).toEqual(new Set([0, 100]));
});

test('fuzzing draws every possible size, and no other', () => {
  const random = randomFor(1, 'sizes');
  const names = Array.from({ length: 600 }, () => drawSizedRun(table, random).scenario.name);
  expect(new Set(names)).toEqual(new Set(possibleSizes(table).map((size) => table.scenarioAt(size).name)));
});
