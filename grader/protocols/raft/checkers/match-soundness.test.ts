import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { matchSoundness } from './match-soundness.ts';

const log = logOf(1, 1, 2);

/** S1 leads term 2 with three entries. S2 is in term 2, with entries of the given terms on disk. */
function leading(peerTerms: readonly number[]): TraceBuilder {
  return new TraceBuilder({
    S1: { log, currentTerm: 2, role: 'leader', matchIndex: { S2: 0 } },
    S2: { log: logOf(...peerTerms), currentTerm: 1 },
  }).stepAndPersist('S2', { currentTerm: 2 });
}

describe('matchIndex is known to be replicated (Raft §5.3, Fig. 2)', () => {
  test("reports a matchIndex beyond the peer's persisted log", () => {
    const violation = leading([1])
      .step('S1', { matchIndex: { S2: 2 } })
      .violation(matchSoundness);
    expect(violation).toMatchObject({
      summary: "S1 has matchIndex 2 for S2, but S2 has persisted S1's log only up to entry 1",
      got: 'matchIndex[S2] = 2',
      expected: 'at most 1',
      nodes: ['S1', 'S2'],
    });
  });

  test("counts entries on the peer's disk, not in its memory", () => {
    const inMemory = leading([1]).step('S2', { log });
    expect(inMemory.step('S1', { matchIndex: { S2: 3 } }).violation(matchSoundness)).toBeDefined();
    const onDisk = leading([1]).stepAndPersist('S2', { log });
    expect(onDisk.step('S1', { matchIndex: { S2: 3 } }).violation(matchSoundness)).toBeUndefined();
  });

  test('does not count an entry of another term at the same index', () => {
    const violation = leading([1, 1, 1])
      .step('S1', { matchIndex: { S2: 3 } })
      .violation(matchSoundness);
    expect(violation?.expected).toBe('at most 2');
  });

  test('allows a matchIndex at or below the true value', () => {
    const trace = leading([1, 1, 2])
      .step('S1', { matchIndex: { S2: 1 } })
      .step('S1', { matchIndex: { S2: 3 } });
    expect(trace.violation(matchSoundness)).toBeUndefined();
  });

  test("allows a stale leader to keep its matchIndex after the peer's log is overwritten", () => {
    const trace = new TraceBuilder({
      S1: { log, currentTerm: 2, role: 'leader', matchIndex: { S2: 0, S3: 0 } },
      S2: { log },
      S3: { log: logOf(1) },
    })
      .stepAndPersist('S2', { currentTerm: 2 })
      .step('S1', { matchIndex: { S2: 3, S3: 0 } })
      .stepAndPersist('S2', { currentTerm: 3, log: logOf(1, 3) })
      .step('S1', { matchIndex: { S2: 3, S3: 1 } });
    expect(trace.violation(matchSoundness)).toBeUndefined();
  });

  test('ignores the matchIndex of non-leaders', () => {
    const trace = leading([1]).step('S1', { role: 'follower', matchIndex: { S2: 3 } });
    expect(trace.violation(matchSoundness)).toBeUndefined();
  });

  test("counts entries covered by the peer's snapshot (Raft §7)", () => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null };
    const trace = leading([1]).stepAndPersist('S2', { lastDiscardedIndex: 2, snapshot, log: [] });
    expect(trace.step('S1', { matchIndex: { S2: 2 } }).violation(matchSoundness)).toBeUndefined();
    expect(trace.step('S1', { matchIndex: { S2: 3 } }).violation(matchSoundness)).toBeDefined();
  });

  test("requires acknowledged entries to stay on disk while the peer is in the leader's term", () => {
    const confirmed = (): TraceBuilder => leading([1, 1, 2]).step('S1', { matchIndex: { S2: 3 } });
    expect(
      confirmed()
        .stepAndPersist('S2', { log: logOf(1, 1) })
        .violation(matchSoundness),
    ).toMatchObject({ got: 'matchIndex[S2] = 3', expected: 'at most 2' });
    expect(
      confirmed()
        .stepAndPersist('S2', { log: logOf(1, 1, 2, 2) })
        .violation(matchSoundness),
    ).toBeUndefined();
    // The requirement ends when the peer enters a later term, or the leader crashes or steps down.
    expect(
      confirmed()
        .stepAndPersist('S2', { currentTerm: 3, log: logOf(1, 3) })
        .violation(matchSoundness),
    ).toBeUndefined();
    expect(
      confirmed()
        .crashAndRestart('S1')
        .stepAndPersist('S2', { log: logOf(1) })
        .violation(matchSoundness),
    ).toBeUndefined();
    expect(
      confirmed()
        .step('S1', { role: 'follower' })
        .stepAndPersist('S2', { log: logOf(1) })
        .violation(matchSoundness),
    ).toBeUndefined();
  });

  test("does not assume that the peer has the entries in the leader's snapshot", () => {
    const snapshot = { lastIncludedIndex: 5, lastIncludedTerm: 2, data: null };
    const leader = (): TraceBuilder => leading([1]).step('S1', { log: logOf(2), lastDiscardedIndex: 5, snapshot });
    expect(
      leader()
        .step('S1', { matchIndex: { S2: 5 } })
        .violation(matchSoundness)?.expected,
    ).toBe('at most 1');
    expect(
      leader()
        .stepAndPersist('S2', { snapshot })
        .step('S1', { matchIndex: { S2: 5 } })
        .violation(matchSoundness),
    ).toBeUndefined();
    expect(
      leader()
        .stepAndPersist('S2', { snapshot, log: [], lastDiscardedIndex: 5 })
        .step('S1', { matchIndex: { S2: 6 } })
        .violation(matchSoundness)?.expected,
    ).toBe('at most 5');
  });
});
