import { describe, expect, test } from 'vitest';
import { HandMade } from '../../../testing/harness/hand-made.ts';
import { cutMonotonic } from './cut-monotonic.ts';

const cutAt = (lastDiscardedIndex: number) => ({
  lastDiscardedIndex,
  snapshot: { lastIncludedIndex: lastDiscardedIndex, lastIncludedTerm: 1, data: null },
});

describe('what was cut off the log stays cut off (Raft §7)', () => {
  test('a step that moves the cut back breaks the rule', () => {
    const found = new HandMade({ S1: cutAt(10) }).step('S1', { lastDiscardedIndex: 9 }).violation(cutMonotonic);
    expect(found).toMatchObject({ got: 'lastDiscardedIndex 10 → 9', nodes: ['S1'] });
  });

  test('it may stay, or move on', () => {
    expect(
      new HandMade({ S1: cutAt(9) }).step('S1', { commitIndex: 9 }).step('S1', cutAt(10)).violation(cutMonotonic),
    ).toBeUndefined();
  });
});
