import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { LogEntry } from '../state.ts';
import { figure7, logOf } from '../script.ts';
import { logMatching } from './log-matching.ts';

const entry = (term: number, key: string): LogEntry => ({ term, command: { op: 'put', key, value: 1 } });

describe('Log Matching (Raft §5.3, Fig. 3)', () => {
  test('reports different commands at the same index and term', () => {
    const trace = new TraceBuilder({ S1: {}, S2: {} })
      .step('S1', { log: [entry(1, 'x')] })
      .step('S2', { log: [entry(1, 'y')] });
    expect(trace.violation(logMatching)).toMatchObject({
      summary: 'S1 and S2 have different commands in entry 1 of term 1',
      nodes: ['S1', 'S2'],
    });
  });

  test('reports logs that agree on an entry but not on its predecessor', () => {
    const trace = new TraceBuilder({ S1: {}, S2: {} })
      .step('S1', { log: logOf(1, 3) })
      .step('S2', { log: logOf(2, 3) });
    expect(trace.violation(logMatching)?.summary).toBe(
      'S1 and S2 both have entry 2 of term 3, but they differ at entry 1',
    );
  });

  test('checks the initial logs', () => {
    const trace = new TraceBuilder({ S1: { log: logOf(1, 3) }, S2: { log: logOf(2, 3) } });
    expect(trace.violation(logMatching)).toBeDefined();
  });

  test('compares against entries that have since been deleted', () => {
    const trace = new TraceBuilder({ S1: {}, S2: {} })
      .step('S1', { log: [entry(1, 'x')] })
      .step('S1', { log: [] })
      .step('S2', { log: [entry(1, 'y')] });
    expect(trace.violation(logMatching)).toBeDefined();
  });

  test('allows different terms at the same index, as in Fig. 7', () => {
    const { leader, a, b, c, d, e, f } = figure7;
    const trace = new TraceBuilder({
      S1: { log: [...leader] },
      S2: { log: [...a] },
      S3: { log: [...b] },
      S4: { log: [...c] },
      S5: { log: [...d] },
      S6: { log: [...e] },
      S7: { log: [...f] },
    });
    expect(trace.violation(logMatching)).toBeUndefined();
  });

  test('allows a single server to reuse a term that it lost in a crash', () => {
    const trace = new TraceBuilder({ S1: {} })
      .step('S1', { log: [entry(1, 'x')] })
      .crashAndRestart('S1')
      .step('S1', { log: [entry(1, 'y')] });
    expect(trace.violation(logMatching)).toBeUndefined();
  });

  test.each([
    { votesGranted: ['S1'], termOnDisk: 1, isAllowed: true },
    { votesGranted: ['S1'], termOnDisk: 2, isAllowed: false },
    { votesGranted: ['S1', 'S2'], termOnDisk: 1, isAllowed: false },
  ])(
    'lets only a leader without other voters reuse a term that a crash lost: %o',
    ({ votesGranted, termOnDisk, isAllowed }) => {
      const leader = { role: 'leader' as const, currentTerm: 2, votesGranted };
      const trace = new TraceBuilder({ S1: {}, S2: {} })
        .step('S1', { ...leader, log: [entry(2, 'x')] })
        // The builder's crash keeps the current values of the persistent fields.
        .step('S1', { role: 'follower', currentTerm: termOnDisk, log: [] })
        .crashAndRestart('S1')
        .step('S1', { ...leader, log: [entry(2, 'y')] });
      expect(trace.violation(logMatching) === undefined).toBe(isAllowed);
    },
  );

  test("ignores the order of an entry's fields", () => {
    const trace = new TraceBuilder({ S1: {}, S2: {} })
      .step('S1', { log: [{ term: 1, command: { op: 'put', key: 'x', value: 1 } }] })
      .step('S2', { log: [{ command: { value: 1, key: 'x', op: 'put' }, term: 1 }] });
    expect(trace.violation(logMatching)).toBeUndefined();
  });

  test('allows overwriting a log, and keeps indices after compaction (Raft §7)', () => {
    const entries = logOf(1, 1, 2);
    const trace = new TraceBuilder({ S1: { log: entries }, S2: { log: logOf(1, 1, 1) } })
      .step('S2', { log: entries })
      .step('S2', {
        log: entries.slice(2),
        lastDiscardedIndex: 2,
        snapshot: { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null },
      });
    expect(trace.violation(logMatching)).toBeUndefined();
  });
});
