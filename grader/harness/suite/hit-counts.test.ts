import { expect, test } from 'vitest';
import { hitCountsIn, toReach } from './hit-counts.ts';

test('counts come back by scenario, apart from other coverage counters', () => {
  const [first, second] = [
    { runs: 5, hits: 3, events: 80 },
    { runs: 1, hits: 0, events: 7 },
  ];
  const reach = { 'a leader changed': 4, ...toReach('S1 says "no", [twice]', first), ...toReach('b', second) };
  expect([...hitCountsIn(reach)]).toEqual([
    ['S1 says "no", [twice]', first],
    ['b', second],
  ]);
});
