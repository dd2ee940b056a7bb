import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { matchMonotonic } from './match-monotonic.ts';

const leader = () =>
  new TraceBuilder({ S1: { role: 'leader', currentTerm: 2, matchIndex: { S2: 5 }, nextIndex: { S2: 6 } }, S2: {} });

test('allows matchIndex to decrease only in a new term', () => {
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

test('allows nextIndex to lag behind matchIndex', () => {
  expect(
    leader()
      .step('S1', { matchIndex: { S2: 9 } })
      .violation(matchMonotonic),
  ).toBeUndefined();
});
