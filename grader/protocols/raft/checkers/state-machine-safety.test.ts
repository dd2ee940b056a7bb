import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { LogEntry } from '../state.ts';
import { logOf } from '../script.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

const [entry1, entry2] = logOf(1, 2) as [LogEntry, LogEntry];
const conflicting: LogEntry = { term: 3, command: { op: 'delete', key: 'k2' } };
const servers = { S1: { log: [entry1, entry2] }, S2: { log: [entry1, conflicting] }, S3: {} };

describe('State Machine Safety (Raft §5.4.3, Fig. 3)', () => {
  test('reports two servers applying different entries at an index', () => {
    const trace = new TraceBuilder(servers).apply('S1', 2, entry2).apply('S2', 2, conflicting);
    expect(trace.violation(stateMachineSafety)).toMatchObject({
      summary: 'S2 applied entry 2 of term 3, but S1 had committed entry 2 of term 2',
      nodes: ['S1', 'S2'],
    });
  });

  test('reports two servers committing different entries at an index', () => {
    const trace = new TraceBuilder(servers).step('S1', { commitIndex: 2 }).step('S2', { commitIndex: 2 });
    expect(trace.violation(stateMachineSafety)?.summary).toBe(
      'S2 committed entry 2 of term 3, but S1 had committed entry 2 of term 2',
    );
  });

  test('reports a server applying an entry other than the one it committed', () => {
    const trace = new TraceBuilder(servers).step('S1', { commitIndex: 2 }).apply('S1', 2, conflicting);
    expect(trace.violation(stateMachineSafety)?.summary).toBe(
      'S1 applied entry 2 of term 3, but it had committed entry 2 of term 2',
    );
  });

  test('reports entries that differ only in their command', () => {
    const trace = new TraceBuilder(servers)
      .apply('S1', 1, entry1)
      .apply('S2', 1, { ...entry1, command: { op: 'noop' } });
    expect(trace.violation(stateMachineSafety)?.summary).toBe(
      'S2 applied entry 1, but S1 had committed a different command at that index',
    );
  });

  test('reports a commitIndex beyond the end of the log (Raft Fig. 2)', () => {
    const trace = new TraceBuilder(servers).step('S1', { commitIndex: 3 });
    expect(trace.violation(stateMachineSafety)?.summary).toBe('S1 set commitIndex to 3, but its log ends at 2');
  });

  test('reports a different entry applied after a restart', () => {
    const trace = new TraceBuilder(servers).apply('S1', 2, entry2).crashAndRestart('S1').apply('S1', 2, conflicting);
    expect(trace.violation(stateMachineSafety)).toBeDefined();
  });

  test('allows equal entries, and reapplying them after a restart', () => {
    const trace = new TraceBuilder({ S1: { log: [entry1, entry2] }, S2: { log: [entry1, entry2] } })
      .step('S1', { commitIndex: 2 })
      .apply('S1', 1, entry1)
      .apply('S1', 2, entry2)
      .crashAndRestart('S1')
      .step('S1', { commitIndex: 2 })
      .apply('S1', 1, entry1)
      .step('S2', { commitIndex: 1 })
      .apply('S2', 1, { command: entry1.command, term: entry1.term });
    expect(trace.violation(stateMachineSafety)).toBeUndefined();
  });

  test('allows uncommitted entries to conflict', () => {
    const trace = new TraceBuilder(servers).step('S1', { commitIndex: 1 }).step('S2', { commitIndex: 1 });
    expect(trace.violation(stateMachineSafety)).toBeUndefined();
  });

  test('allows commitIndex at the end of a snapshot when the log is empty (Raft §7)', () => {
    const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 2, data: null };
    const trace = new TraceBuilder(servers)
      .step('S1', { commitIndex: 2 })
      .step('S3', { lastDiscardedIndex: 2, snapshot, commitIndex: 2 });
    expect(trace.violation(stateMachineSafety)).toBeUndefined();
    expect(
      new TraceBuilder(servers)
        .step('S3', { lastDiscardedIndex: 2, snapshot, commitIndex: 3 })
        .violation(stateMachineSafety),
    ).toBeDefined();
  });
});
