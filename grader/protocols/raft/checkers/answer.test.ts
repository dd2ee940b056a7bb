import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { Command, LogEntry } from '../state.ts';
import { clientReplyChecker } from './answer.ts';

const put = (value: number): Command => ({ op: 'put', key: 'x', value });
const get: Command = { op: 'get', key: 'x' };
const logWith = (...commands: Command[]): LogEntry[] => commands.map((command) => ({ term: 1, command }));
const ok = (value: unknown = null): unknown => ({ ok: true, value });
const committedUpTo = (commitIndex: number, ...commands: Command[]): TraceBuilder =>
  new TraceBuilder({ S1: { log: logWith(...commands) }, S2: {} }).step('S1', { commitIndex });

describe('an ok reply needs a committed command and carries its result (Raft §5.3, §8)', () => {
  test('reports ok for an uncommitted command', () => {
    expect(
      committedUpTo(0, put(1))
        .answer('S1', { command: put(1) }, ok())
        .violation(clientReplyChecker),
    ).toMatchObject({
      summary: 'S1 replied ok to its client for {"key":"x","op":"put","value":1}, but that command is not committed',
      expected: 'an ok reply only for a command that is committed and applied',
    });
  });

  test('reports the result of a different command', () => {
    expect(
      committedUpTo(2, put(1), get).answer('S1', { command: get }, ok()).violation(clientReplyChecker),
    ).toMatchObject({
      got: '{"ok":true,"value":null}',
      expected: 'ok, value 1',
    });
    expect(
      committedUpTo(2, put(1), get)
        .answer('S1', { command: put(1) }, ok(1))
        .violation(clientReplyChecker),
    ).toBeDefined();
  });

  test('allows the correct result from any server', () => {
    const trace = committedUpTo(2, put(1), get)
      .answer('S1', { command: put(1), term: 4 }, ok())
      .answer('S2', { command: get }, ok(1));
    expect(trace.violation(clientReplyChecker)).toBeUndefined();
  });

  test('allows the result of any occurrence of a repeated command', () => {
    const trace = (value: number): TraceBuilder =>
      committedUpTo(4, put(1), get, put(2), get).answer('S1', { command: get }, ok(value));
    expect(trace(1).violation(clientReplyChecker)).toBeUndefined();
    expect(trace(2).violation(clientReplyChecker)).toBeUndefined();
    expect(trace(3).violation(clientReplyChecker)).toBeDefined();
  });

  test('allows any reply to a superseded request', () => {
    const request = (seq: number): Command => ({ ...put(seq), clientId: 'c1', seq });
    const trace = (seq: number): TraceBuilder =>
      committedUpTo(1, request(2)).answer('S1', { command: request(seq) }, ok());
    expect(trace(1).violation(clientReplyChecker)).toBeUndefined();
    expect(trace(3).violation(clientReplyChecker)).toBeDefined();
  });

  test('ignores errors, empty replies and read-index replies', () => {
    const trace = committedUpTo(0, put(1))
      .answer('S1', { command: put(1) }, { ok: false, error: 'unknown' })
      .answer('S1', { command: put(1) }, null)
      .answer('S1', { read: true }, { ok: true, readIndex: 3 });
    expect(trace.violation(clientReplyChecker)).toBeUndefined();
  });

  test('allows a command that the initial snapshot may contain', () => {
    const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, data: null };
    const trace = new TraceBuilder({ S1: { log: [], lastDiscardedIndex: 1, snapshot } }).answer(
      'S1',
      { command: put(1) },
      ok(),
    );
    expect(trace.violation(clientReplyChecker)).toBeUndefined();
  });
});
