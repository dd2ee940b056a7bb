import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { AppendEntries, InstallSnapshot, RequestVote } from '../messages.ts';
import { logOf } from '../script.ts';
import { durability } from './durability.ts';

const voteRequest: RequestVote = { type: 'RequestVote', term: 2, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };
const granted = { term: 2, voteGranted: true };

function append(term: number, prevLogIndex: number, ...terms: number[]): AppendEntries {
  const entries = logOf(...Array<number>(prevLogIndex).fill(1), ...terms).slice(prevLogIndex);
  return { type: 'AppendEntries', term, leaderId: 'S1', prevLogIndex, prevLogTerm: 1, entries, leaderCommit: 0 };
}
const success = { term: 2, success: true };
const follower = (): TraceBuilder => new TraceBuilder({ S2: { currentTerm: 1, log: logOf(1) } });

describe('A vote is on disk before it is sent (Raft §5.1, Fig. 2)', () => {
  test('reports a vote that is only in memory', () => {
    const trace = follower().step('S2', { currentTerm: 2, votedFor: 'S1' }).reply('S2', 'S1', voteRequest, granted);
    expect(trace.violation(durability)).toMatchObject({
      summary: 'S2 replied to S1 before it had persisted its vote for S1 in term 2; a crash now would lose that state',
      got: "S2's disk holds term 1, vote none; after that state was saved, currentTerm changed to 2 and votedFor changed to S1",
      nodes: ['S2', 'S1'],
    });
  });

  test('reports a vote if the disk has only the term, or a vote for another candidate', () => {
    expect(
      follower().stepAndPersist('S2', { currentTerm: 2 }).reply('S2', 'S1', voteRequest, granted).violation(durability),
    ).toBeDefined();
    expect(
      follower()
        .stepAndPersist('S2', { currentTerm: 2, votedFor: 'S3' })
        .reply('S2', 'S1', voteRequest, granted)
        .violation(durability),
    ).toBeDefined();
  });

  test('reports a change only for a field that has changed in memory', () => {
    const trace = follower().stepAndPersist('S2', { currentTerm: 2 }).reply('S2', 'S1', voteRequest, granted);
    expect(trace.violation(durability)?.got).toBe("S2's disk holds term 2, vote none");
  });

  test('allows a persisted vote, also when repeated', () => {
    const trace = follower()
      .stepAndPersist('S2', { currentTerm: 2, votedFor: 'S1' })
      .reply('S2', 'S1', voteRequest, granted)
      .reply('S2', 'S1', voteRequest, granted);
    expect(trace.violation(durability)).toBeUndefined();
  });

  test('ignores a denied vote', () => {
    const trace = follower()
      .step('S2', { currentTerm: 2 })
      .reply('S2', 'S1', voteRequest, { term: 2, voteGranted: false });
    expect(trace.violation(durability)).toBeUndefined();
  });
});

describe('Entries are on disk before they are acknowledged (Raft §5.1, Fig. 2)', () => {
  test('reports success for entries that are only in memory', () => {
    const trace = follower()
      .stepAndPersist('S2', { currentTerm: 2 })
      .step('S2', { log: logOf(1, 2) })
      .reply('S2', 'S1', append(2, 1, 2), success);
    expect(trace.violation(durability)).toMatchObject({
      summary: 'S2 replied to S1 before it had persisted entry 2 of term 2; a crash now would lose that state',
      got: "S2's disk holds no entry 2",
    });
  });

  test('reports success if the disk has a different entry or an older term', () => {
    const other = follower()
      .stepAndPersist('S2', { currentTerm: 2, log: logOf(1, 1) })
      .reply('S2', 'S1', append(2, 1, 2), success);
    expect(other.violation(durability)?.got).toBe("S2's disk holds entry 2 of term 1");
    const earlier = follower().step('S2', { currentTerm: 2 }).reply('S2', 'S1', append(2, 1), success);
    expect(earlier.violation(durability)?.got).toBe(
      "S2's disk holds currentTerm 1; after that state was saved, currentTerm changed to 2",
    );
  });

  test('reports success before the last entry is written', () => {
    const trace = follower()
      .stepAndPersist('S2', { currentTerm: 2, log: logOf(1, 2) })
      .reply('S2', 'S1', append(2, 1, 2, 2), success);
    expect(trace.violation(durability)?.got).toBe("S2's disk holds no entry 3");
  });

  test('needs no new write for entries already on disk', () => {
    const trace = new TraceBuilder({ S2: { currentTerm: 2, log: logOf(1, 2, 2) } }).reply(
      'S2',
      'S1',
      append(2, 1, 2),
      success,
    );
    expect(trace.violation(durability)).toBeUndefined();
  });

  test('needs no write for a heartbeat', () => {
    const trace = new TraceBuilder({ S2: { currentTerm: 2, log: logOf(1) } })
      .step('S2', { commitIndex: 1 })
      .reply('S2', 'S1', append(2, 1), success);
    expect(trace.violation(durability)).toBeUndefined();
  });

  test('allows a late success after a newer leader has overwritten the entries', () => {
    // While an async handler awaited its write, the leader of term 3 replaced the entry.
    const trace = follower()
      .stepAndPersist('S2', { currentTerm: 2, log: logOf(1, 2) })
      .stepAndPersist('S2', { currentTerm: 3, log: logOf(1, 3) })
      .reply('S2', 'S1', append(2, 1, 2), success);
    expect(trace.violation(durability)).toBeUndefined();
  });

  test('ignores a rejected AppendEntries', () => {
    const trace = follower()
      .step('S2', { log: [] })
      .reply('S2', 'S1', append(2, 1, 2), { term: 2, success: false });
    expect(trace.violation(durability)).toBeUndefined();
  });

  test('treats entries covered by a persisted snapshot as on disk (Raft §7)', () => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 2, data: null };
    const trace = new TraceBuilder({ S2: { currentTerm: 2, lastDiscardedIndex: 2, snapshot, log: [] } }).reply(
      'S2',
      'S1',
      append(2, 1, 2),
      success,
    );
    expect(trace.violation(durability)).toBeUndefined();
  });
});

describe('A snapshot is on disk before it is acknowledged (Raft §7, Fig. 13)', () => {
  const install = (overrides: Partial<InstallSnapshot> = {}): InstallSnapshot => {
    return {
      type: 'InstallSnapshot',
      term: 2,
      leaderId: 'S1',
      lastIncludedIndex: 5,
      lastIncludedTerm: 1,
      offset: 0,
      data: null,
      done: true,
      ...overrides,
    };
  };
  const installed = {
    lastDiscardedIndex: 5,
    snapshot: { lastIncludedIndex: 5, lastIncludedTerm: 1, data: null },
    log: [],
  };
  const inTerm2 = (): TraceBuilder => follower().stepAndPersist('S2', { currentTerm: 2 });

  test('reports a reply while the snapshot is only in memory', () => {
    const trace = inTerm2().step('S2', installed).reply('S2', 'S1', install(), { term: 2 });
    expect(trace.violation(durability)).toMatchObject({
      summary: 'S2 replied to S1 before it had persisted the entries up to 5; a crash now would lose that state',
      got: "S2's disk holds entries up to 1, currentTerm 2",
    });
  });

  test('allows a reply if the disk has the snapshot or the entries it covers', () => {
    expect(
      inTerm2().stepAndPersist('S2', installed).reply('S2', 'S1', install(), { term: 2 }).violation(durability),
    ).toBeUndefined();
    expect(
      inTerm2()
        .stepAndPersist('S2', { log: logOf(1, 1, 1, 1, 1, 1) })
        .reply('S2', 'S1', install(), { term: 2 })
        .violation(durability),
    ).toBeUndefined();
  });

  test('ignores rejections, non-final chunks and requests for another chunk', () => {
    expect(
      inTerm2()
        .reply('S2', 'S1', install({ term: 1 }), { term: 2 })
        .violation(durability),
    ).toBeUndefined();
    expect(
      inTerm2()
        .reply('S2', 'S1', install({ done: false }), { term: 2 })
        .violation(durability),
    ).toBeUndefined();
    expect(
      inTerm2()
        .reply('S2', 'S1', install({ offset: 9 }), { term: 2, nextOffset: 0 })
        .violation(durability),
    ).toBeUndefined();
  });
});
