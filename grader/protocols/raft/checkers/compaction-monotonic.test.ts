import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { compactionMonotonic } from './compaction-monotonic.ts';

const compactedThrough = (lastDiscardedIndex: number) => ({
  lastDiscardedIndex,
  snapshot: { lastIncludedIndex: lastDiscardedIndex, lastIncludedTerm: 1, data: null },
});

describe('lastDiscardedIndex increases monotonically (Raft §7)', () => {
  test('reports a decrease', () => {
    const violation = new TraceBuilder({ S1: compactedThrough(10) })
      .step('S1', { lastDiscardedIndex: 9 })
      .violation(compactionMonotonic);
    expect(violation).toMatchObject({ got: 'lastDiscardedIndex 10 → 9', nodes: ['S1'] });
  });

  test('allows it to stay the same or increase', () => {
    expect(
      new TraceBuilder({ S1: compactedThrough(9) })
        .step('S1', { commitIndex: 9 })
        .step('S1', compactedThrough(10))
        .violation(compactionMonotonic),
    ).toBeUndefined();
  });
});
