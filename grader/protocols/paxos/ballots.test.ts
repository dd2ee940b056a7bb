import { describe, expect, test } from 'vitest';
import { ballotText, isBelow, orderOf } from './ballots.ts';
import type { Ballot } from './state.ts';

describe('orders ballots by round, then by id, in every format', () => {
  test.each<readonly [Ballot, Ballot]>([
    [
      { round: 9, id: 'C2' },
      { round: 10, id: 'C1' },
    ],
    [
      { round: 2, id: 'C1' },
      { round: 2, id: 'C2' },
    ],
    [
      [9, 'C2'],
      [10, 'C1'],
    ],
    [
      [2, 'C1'],
      [2, 'C2'],
    ],
    [902, 1001],
  ])('%j is below %j', (low, high) => {
    expect([orderOf(low, high) < 0, orderOf(high, low) > 0, orderOf(low, low)]).toEqual([true, true, 0]);
    expect([isBelow(low, high), isBelow(high, low), isBelow(low, low), isBelow(null, low)]).toEqual([
      true,
      false,
      false,
      true,
    ]);
  });
});

test('compares a malformed ballot as equal to any other', () => {
  for (const malformed of ['1.C1', {}, [], ['C1', 1], { round: '1', id: 'C1' }] as unknown as Ballot[]) {
    expect([orderOf(malformed, 1), orderOf([1, 'C1'], malformed)]).toEqual([0, 0]);
  }
});

test('formats ballots uniformly, and malformed ones as JSON', () => {
  expect([
    ballotText({ round: 2, id: 'C1' }),
    ballotText([2, 'C1']),
    ballotText(201),
    ballotText(null),
    ballotText(undefined),
  ]).toEqual(['2.C1', '2.C1', '201', 'none', 'none']);
  expect([ballotText('x'), ballotText({ a: 1 })]).toEqual(['"x"', '{"a":1}']);
});
