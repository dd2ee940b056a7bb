import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { Command, LogEntry, RaftState } from '../state.ts';
import { logOf } from '../script.ts';
import { leaderNoOp } from './leader-no-op.ts';

const noop = (term: number, extraFields: object = {}): LogEntry => ({ term, command: { op: 'noop', ...extraFields } });
const old = logOf(1, 2);
const newTrace = (): TraceBuilder => new TraceBuilder({ S1: { currentTerm: 2, log: old } });
const leaderWith = (...appended: readonly LogEntry[]): Partial<RaftState> => ({
  role: 'leader',
  currentTerm: 3,
  log: [...old, ...appended],
});
const clientEvent = (command: Command) => ({ event: { kind: 'client', message: { command } } }) as const;
const firstNoop = noop(3);
const put: Command = { op: 'put', key: 'x', value: 1 };

describe('a new leader appends a single no-op (Raft §8)', () => {
  test('allows one no-op, on election or later, with extra fields', () => {
    expect(
      newTrace()
        .step('S1', leaderWith(noop(3)))
        .violation(leaderNoOp),
    ).toBeUndefined();
    expect(
      newTrace()
        .step('S1', leaderWith())
        .step('S1', leaderWith(noop(3, { by: 'S1', clientId: 'S1' })))
        .violation(leaderNoOp),
    ).toBeUndefined();
  });

  test('reports a second no-op in the same term, but not in a later term', () => {
    expect(
      newTrace()
        .step('S1', leaderWith(firstNoop))
        .step('S1', leaderWith(firstNoop, noop(3)))
        .violation(leaderNoOp),
    ).toMatchObject({
      summary: 'S1, leader in term 3, added a second no-op as entry 4, after entry 3 in the same term',
      expected: 'one no-op per term',
    });
    const later = newTrace()
      .step('S1', leaderWith(firstNoop))
      .step('S1', { currentTerm: 4, role: 'follower' })
      .step('S1', { ...leaderWith(firstNoop, noop(5)), currentTerm: 5 });
    expect(later.violation(leaderNoOp)).toBeUndefined();
  });

  test('reports a no-op with the wrong term', () => {
    expect(
      newTrace()
        .step('S1', leaderWith(noop(2)))
        .violation(leaderNoOp)?.summary,
    ).toBe('S1, leader in term 3, added entry 3 of term 2');
  });

  test('reports an unrequested entry that changes state or opens a session', () => {
    expect(
      newTrace()
        .step('S1', leaderWith({ term: 3, command: put }))
        .violation(leaderNoOp)?.expected,
    ).toBe('a command with op noop');
    expect(
      newTrace()
        .step('S1', leaderWith(noop(3, { clientId: 'S1', seq: 1 })))
        .violation(leaderNoOp)?.summary,
    ).toContain('opens a session');
  });

  test('ignores commands that clients submitted, including repeats and no-ops', () => {
    const log: LogEntry[] = [firstNoop, { term: 3, command: put }, { term: 3, command: put }];
    const trace = newTrace()
      .step('S1', leaderWith(firstNoop))
      .step('S1', leaderWith(...log.slice(0, 2)), clientEvent(put))
      .step('S1', leaderWith(...log))
      .step('S1', leaderWith(...log, noop(3, { n: 1 })), clientEvent({ op: 'noop', n: 1 } as Command));
    expect(trace.violation(leaderNoOp)).toBeUndefined();
  });

  test("allows followers to receive the leader's no-op and entries of the initial logs", () => {
    const lost = logOf(1, 1, 1);
    const trace = new TraceBuilder({ S1: { log: old }, S2: { log: lost }, S3: {} })
      .step('S1', leaderWith(firstNoop))
      .step('S3', { currentTerm: 3, log: [...old, firstNoop] });
    expect(trace.step('S3', { log: lost }).violation(leaderNoOp)).toBeUndefined();
  });

  test('reports a non-leader that creates an entry', () => {
    const trace = newTrace()
      .step('S1', leaderWith(firstNoop))
      .step('S1', { role: 'follower', currentTerm: 4 })
      .step('S1', { log: [...old, firstNoop, noop(4)] });
    expect(trace.violation(leaderNoOp)).toMatchObject({
      summary: 'S1, follower in term 4, created entry 4 although it is not the leader',
      got: 'entry 4 of term 4: {"op":"noop"}',
    });
  });
});
