import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { snapshotCoverage, compactionMonotonic } from './compaction.ts';

const snapshotAt = (lastIncludedIndex: number) => ({ lastIncludedIndex, lastIncludedTerm: 1, data: null });
const newTrace = (): TraceBuilder => new TraceBuilder({ S1: { log: logOf(1, 1, 1) } });

describe('discarded entries are covered by a snapshot on disk (Raft §7)', () => {
  test('reports a compacted log written before its snapshot', () => {
    expect(
      newTrace()
        .stepAndPersist('S1', { log: logOf(1), lastDiscardedIndex: 2 })
        .violation(snapshotCoverage),
    ).toMatchObject({
      summary:
        'S1 persisted a log that starts after entry 2, but no snapshot on its disk covers entries 1 to 2; a crash now would lose that state',
      got: "no snapshot on S1's disk",
    });
  });

  test('reports a log compacted beyond its snapshot', () => {
    const trace = newTrace().stepAndPersist('S1', { snapshot: snapshotAt(1), lastDiscardedIndex: 2, log: logOf(1) });
    expect(trace.violation(snapshotCoverage)?.got).toBe("a snapshot up to entry 1 on S1's disk");
  });

  test('allows writing the snapshot first or together with the log, and retaining covered entries', () => {
    expect(
      newTrace()
        .stepAndPersist('S1', { snapshot: snapshotAt(2) })
        .stepAndPersist('S1', { log: logOf(1), lastDiscardedIndex: 2 })
        .violation(snapshotCoverage),
    ).toBeUndefined();
    expect(
      newTrace()
        .stepAndPersist('S1', { snapshot: snapshotAt(2), log: logOf(1, 1), lastDiscardedIndex: 1 })
        .violation(snapshotCoverage),
    ).toBeUndefined();
  });

  test('ignores compaction that is only in memory', () => {
    expect(
      newTrace()
        .step('S1', { log: logOf(1), lastDiscardedIndex: 2 })
        .violation(snapshotCoverage),
    ).toBeUndefined();
  });
});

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
