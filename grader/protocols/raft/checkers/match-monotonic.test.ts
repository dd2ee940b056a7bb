import { expect, test } from 'vitest';
import { HandMade } from '../../../testing/harness/hand-made.ts';
import { matchMonotonic } from './match-monotonic.ts';

const leader = () =>
  new HandMade({ S1: { role: 'leader', currentTerm: 2, matchIndex: { S2: 5 }, nextIndex: { S2: 6 } }, S2: {} });

test('matchIndex may fall only when a new leadership begins', () => {
  expect(
    leader()
      .step('S1', { matchIndex: { S2: 4 } })
      .violation(matchMonotonic)?.got,
  ).toBe('matchIndex[S2] 5 → 4');
  expect(
    leader()
      .step('S1', { currentTerm: 4, matchIndex: { S2: 0 } })
      .violation(matchMonotonic),
  ).toBeUndefined();
});

test('nextIndex is a guess, and may lag behind', () => {
  expect(
    leader()
      .step('S1', { matchIndex: { S2: 9 } })
      .violation(matchMonotonic),
  ).toBeUndefined();
});
