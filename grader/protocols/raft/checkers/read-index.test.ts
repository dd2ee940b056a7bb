import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { readIndex } from './read-index.ts';

const read = { read: true } as const;
const readEvent = { event: { kind: 'client', message: read } } as const;

/** S1 committed entry 3 in term 1; S2 leads term 2 with commitIndex 0. */
const afterLeaderChange = (): TraceBuilder =>
  new TraceBuilder({ S1: {}, S2: {} })
    .step('S1', { currentTerm: 1, role: 'leader' })
    .step('S1', { commitIndex: 3 })
    .step('S2', { currentTerm: 2, role: 'leader', commitIndex: 0 });

describe('a read index covers all earlier commits (thesis §6.4)', () => {
  test('reports a new leader that returns its stale commitIndex', () => {
    expect(
      afterLeaderChange().step('S2', {}, readEvent).answer('S2', read, { ok: true, readIndex: 0 }).violation(readIndex),
    ).toMatchObject({
      summary:
        'S2 gave a client read index 0, but S1 had committed entry 3 in term 1 before the client asked: the read would miss that entry',
      expected: '3 or more, or no read index yet',
      nodes: ['S1', 'S2'],
    });
  });

  test('allows a not-ready error or a sufficient read index', () => {
    expect(
      afterLeaderChange()
        .step('S2', {}, readEvent)
        .answer('S2', read, { ok: false, error: 'not-ready' })
        .violation(readIndex),
    ).toBeUndefined();
    expect(
      afterLeaderChange()
        .step('S2', { commitIndex: 4 })
        .step('S2', {}, readEvent)
        .answer('S2', read, { ok: true, readIndex: 4 })
        .violation(readIndex),
    ).toBeUndefined();
  });

  test('allows a deposed leader to miss commits of later terms', () => {
    const trace = afterLeaderChange()
      .step('S2', { commitIndex: 5 })
      .step('S1', {}, readEvent)
      .answer('S1', read, { ok: true, readIndex: 3 });
    expect(trace.violation(readIndex)).toBeUndefined();
  });

  test('ignores commits made after the read arrived', () => {
    const trace = afterLeaderChange()
      .step('S1', {}, readEvent)
      .step('S1', { commitIndex: 4 })
      .step('S1', {}, readEvent)
      .answer('S1', read, { ok: true, readIndex: 3 });
    expect(trace.violation(readIndex)).toBeUndefined();
    expect(trace.answer('S1', read, { ok: true, readIndex: 3 }).violation(readIndex)).toBeDefined();
  });

  test('ignores a commitIndex that the leader learned as a follower', () => {
    const trace = new TraceBuilder({ S2: { commitIndex: 2 } })
      .step('S2', { currentTerm: 2, role: 'leader' })
      .step('S2', {}, readEvent);
    expect(trace.answer('S2', read, { ok: true, readIndex: 1 }).violation(readIndex)).toBeUndefined();
  });

  test("drops a server's pending reads when it crashes", () => {
    const trace = afterLeaderChange()
      .step('S2', {}, readEvent)
      .crashAndRestart('S2')
      .step('S1', {}, readEvent)
      .answer('S1', read, { ok: true, readIndex: 3 });
    expect(trace.violation(readIndex)).toBeUndefined();
  });
});
