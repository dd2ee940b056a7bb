import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { LogEntry } from '../state.ts';
import { logOf } from '../script.ts';
import { applyOrder } from './apply-order.ts';

const log = logOf(1, 1, 1, 1, 1, 1);
const entryAt = (index: number): LogEntry => log[index - 1] as LogEntry;
const snapshotAt = (lastIncludedIndex: number) => ({ lastIncludedIndex, lastIncludedTerm: 1, data: null });

/** A trace in which S1 has committed five entries and applied none. */
const fiveCommitted = (): TraceBuilder => new TraceBuilder({ S1: { log } }).step('S1', { commitIndex: 5 });

describe('entries are applied in order, each once (Raft §5.3, Fig. 2)', () => {
  test('allows consecutive entries, even if lastApplied advances first', () => {
    const trace = fiveCommitted()
      .step('S1', { lastApplied: 2 })
      .apply('S1', 1, entryAt(1))
      .apply('S1', 2, entryAt(2))
      .step('S1', { lastApplied: 3 })
      .apply('S1', 3, entryAt(3));
    expect(trace.step('S1', { own: { x: 1 } }).violation(applyOrder)).toBeUndefined();
  });

  test('reports a gap, including one at the start', () => {
    expect(fiveCommitted().apply('S1', 1, entryAt(1)).apply('S1', 4, entryAt(4)).violation(applyOrder)).toMatchObject({
      summary: 'S1 applied entry 4 but skipped entries 2 to 3: its last applied entry was 1',
      expected: 'entry 2',
    });
    expect(fiveCommitted().apply('S1', 2, entryAt(2)).violation(applyOrder)?.summary).toBe(
      'S1 applied entry 2 but skipped entry 1: it had applied nothing before',
    );
  });

  test('reports an entry that is applied again', () => {
    const twoApplied = (): TraceBuilder => fiveCommitted().apply('S1', 1, entryAt(1)).apply('S1', 2, entryAt(2));
    expect(twoApplied().apply('S1', 2, entryAt(2)).violation(applyOrder)?.summary).toBe(
      'S1 applied entry 2 twice or out of order: its last applied entry was 2',
    );
    expect(twoApplied().apply('S1', 1, entryAt(1)).violation(applyOrder)).toBeDefined();
  });

  test('reports an entry beyond commitIndex', () => {
    const trace = new TraceBuilder({ S1: { log } })
      .step('S1', { commitIndex: 1 })
      .apply('S1', 1, entryAt(1))
      .apply('S1', 2, entryAt(2));
    expect(trace.violation(applyOrder)).toMatchObject({
      got: 'entry 2 applied with commitIndex 1',
      expected: 'nothing beyond entry 1',
    });
  });

  test('tracks each server separately and resets on restart', () => {
    const trace = new TraceBuilder({ S1: { log }, S2: { log } })
      .step('S1', { commitIndex: 2 })
      .apply('S1', 1, entryAt(1))
      .step('S2', { commitIndex: 1 })
      .apply('S2', 1, entryAt(1))
      .apply('S1', 2, entryAt(2))
      .crashAndRestart('S1')
      .step('S1', { commitIndex: 1 })
      .apply('S1', 1, entryAt(1));
    expect(trace.violation(applyOrder)).toBeUndefined();
    expect(
      trace.crashAndRestart('S2').step('S2', { commitIndex: 5 }).apply('S2', 2, entryAt(2)).violation(applyOrder),
    ).toBeDefined();
  });
});

describe('lastApplied is the last entry that was applied', () => {
  test('reports at the next step that lastApplied is ahead', () => {
    const trace = fiveCommitted()
      .step('S1', { lastApplied: 3 })
      .apply('S1', 1, entryAt(1))
      .step('S1', { own: { x: 1 } });
    expect(trace.violation(applyOrder)).toMatchObject({
      summary: 'S1 has lastApplied 3, but has applied only the entries up to 1',
      expected: 'lastApplied 1, until the next entry has been applied',
    });
  });

  test('allows lastApplied to be ahead while a pending write delays effects', () => {
    const trace = fiveCommitted().beginWrite('S1').step('S1', { lastApplied: 1 }).step('S1', { lastApplied: 2 });
    expect(trace.violation(applyOrder)).toBeUndefined();
    expect(
      trace
        .written('S1')
        .apply('S1', 1, entryAt(1))
        .apply('S1', 2, entryAt(2))
        .step('S1', { own: { x: 1 } })
        .violation(applyOrder),
    ).toBeUndefined();
    const ahead = fiveCommitted()
      .beginWrite('S1')
      .step('S1', { lastApplied: 1 })
      .written('S1')
      .step('S1', { own: { x: 1 } });
    expect(ahead.violation(applyOrder)?.summary).toBe('S1 has lastApplied 1, but has applied nothing');
  });

  test('allows updating lastApplied after a whole batch', () => {
    const trace = fiveCommitted()
      .apply('S1', 1, entryAt(1))
      .step('S1', { own: { x: 1 } })
      .apply('S1', 2, entryAt(2))
      .step('S1', { lastApplied: 2 })
      .step('S1', { own: {} });
    expect(trace.violation(applyOrder)).toBeUndefined();
  });

  test('reports a decrease of lastApplied', () => {
    const trace = fiveCommitted()
      .apply('S1', 1, entryAt(1))
      .step('S1', { lastApplied: 1 })
      .step('S1', { lastApplied: 0 });
    expect(trace.violation(applyOrder)?.got).toBe('lastApplied 1 → 0');
  });
});

describe('restoring a snapshot counts as applying the entries it covers (Raft §7)', () => {
  test('expects the entry after the snapshot following a restart', () => {
    const trace = new TraceBuilder({ S1: { log: log.slice(4), lastDiscardedIndex: 4, snapshot: snapshotAt(4) } })
      .step('S1', { lastApplied: 4, commitIndex: 4 })
      .step('S1', { commitIndex: 5 });
    expect(trace.apply('S1', 5, entryAt(5)).violation(applyOrder)).toBeUndefined();
    expect(trace.apply('S1', 1, entryAt(1)).violation(applyOrder)).toBeDefined();
  });

  test('expects the entry after an installed snapshot, even if earlier apply effects are delayed', () => {
    const trace = fiveCommitted()
      .step('S1', { lastApplied: 1 })
      .apply('S1', 1, entryAt(1))
      .beginWrite('S1')
      .step('S1', { lastApplied: 2 })
      .step('S1', { lastApplied: 5, snapshot: snapshotAt(5) })
      .written('S1')
      .apply('S1', 2, entryAt(2))
      .step('S1', { commitIndex: 6, lastApplied: 6 })
      .apply('S1', 6, entryAt(6));
    expect(trace.violation(applyOrder)).toBeUndefined();
  });

  test('allows installing a snapshot and applying later entries in one step', () => {
    const installed = {
      kind: 'message',
      from: 'S2',
      message: { type: 'InstallSnapshot', lastIncludedIndex: 3 },
    } as const;
    const trace = fiveCommitted()
      .step('S1', { lastApplied: 5, snapshot: snapshotAt(5) }, { event: installed })
      .apply('S1', 4, entryAt(4))
      .apply('S1', 5, entryAt(5));
    expect(trace.step('S1', { own: { x: 1 } }).violation(applyOrder)).toBeUndefined();
  });

  test('reports a gap if lastApplied has not reached the snapshot', () => {
    expect(
      fiveCommitted()
        .step('S1', { snapshot: snapshotAt(4) })
        .apply('S1', 5, entryAt(5))
        .violation(applyOrder),
    ).toBeDefined();
  });

  test('reports a snapshot that lowers lastApplied', () => {
    const trace = fiveCommitted()
      .apply('S1', 1, entryAt(1))
      .apply('S1', 2, entryAt(2))
      .step('S1', { lastApplied: 2 })
      .step('S1', { lastApplied: 1, snapshot: snapshotAt(1) });
    expect(trace.violation(applyOrder)?.summary).toBe('S1 lowered its lastApplied');
  });
});
