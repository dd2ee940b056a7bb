import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { RaftState } from '../state.ts';
import { logOf } from '../script.ts';
import { leaderCompleteness } from './leader-completeness.ts';

const servers = { S1: {}, S2: {}, S3: {}, S4: {}, S5: {} };
const leaderState = (
  currentTerm: number,
  terms: readonly number[],
  overrides: Partial<RaftState> = {},
): Partial<RaftState> => ({
  currentTerm,
  role: 'leader',
  log: logOf(...terms),
  ...overrides,
});

describe('Leader Completeness (Raft §5.4, Fig. 3)', () => {
  test('reports a later leader that lacks a committed entry: Fig. 8(d)', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(4, [1, 2]))
      .step('S1', { commitIndex: 2 })
      .step('S5', leaderState(5, [1, 3]));
    expect(trace.violation(leaderCompleteness)).toMatchObject({
      summary: 'S5 is the leader of term 5, but lacks entry 2 of term 2, which S1 committed in term 4',
      got: 'entry 2 of S5 has term 3',
      nodes: ['S1', 'S5'],
    });
  });

  test('reports a later leader whose log is too short', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(2, [1, 2]))
      .step('S1', { commitIndex: 2 })
      .step('S2', leaderState(3, [1]));
    expect(trace.violation(leaderCompleteness)?.got).toBe('S2 has no entry 2');
  });

  test('reports a stale leader committing an entry that a newer leader lacks', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(2, [1, 2]))
      .step('S2', leaderState(3, [1]))
      .step('S1', { commitIndex: 2 });
    expect(trace.violation(leaderCompleteness)?.summary).toBe(
      'S2 is the leader of term 3, but lacks entry 2 of term 2, which S1 committed in term 2',
    );
  });

  test('tracks entries committed in the step that elects the leader', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(4, [1, 2], { commitIndex: 2 }))
      .step('S5', leaderState(5, [1, 3]));
    expect(trace.violation(leaderCompleteness)?.summary).toBe(
      'S5 is the leader of term 5, but lacks entry 2 of term 2, which S1 committed in term 4',
    );
  });

  test('allows a later leader that has the entry and further entries', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(2, [1, 2]))
      .step('S1', { commitIndex: 2 })
      .step('S2', leaderState(3, [1, 2, 2, 3]))
      .step('S2', { commitIndex: 4 });
    expect(trace.violation(leaderCompleteness)).toBeUndefined();
  });

  test('allows a stale leader to lack entries committed in a later term', () => {
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(2, [1, 2]))
      .step('S2', leaderState(3, [1, 3]))
      .step('S2', { commitIndex: 2 });
    expect(trace.violation(leaderCompleteness)).toBeUndefined();
  });

  test("ignores a follower's commitIndex", () => {
    const trace = new TraceBuilder(servers)
      .step('S1', { currentTerm: 2, log: logOf(1, 2), commitIndex: 2 })
      .step('S2', leaderState(3, [1]));
    expect(trace.violation(leaderCompleteness)).toBeUndefined();
  });

  test('does not attribute earlier commits to a new leader', () => {
    // S1 learned its commitIndex as a follower. Entry 2 is uncommitted, so S3 may lead term 3 without it.
    const trace = new TraceBuilder(servers)
      .step('S3', leaderState(3, [1]))
      .step('S1', { currentTerm: 4, log: logOf(1, 4), commitIndex: 1 })
      .step('S1', { role: 'leader', currentTerm: 5 });
    expect(trace.violation(leaderCompleteness)).toBeUndefined();
  });

  test("treats entries covered by a leader's snapshot as present (Raft §7)", () => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 2, data: null };
    const trace = new TraceBuilder(servers)
      .step('S1', leaderState(2, [1, 2]))
      .step('S1', { commitIndex: 2 })
      .step('S2', { currentTerm: 3, role: 'leader', log: logOf(3), lastDiscardedIndex: 2, snapshot });
    expect(trace.violation(leaderCompleteness)).toBeUndefined();
  });
});
