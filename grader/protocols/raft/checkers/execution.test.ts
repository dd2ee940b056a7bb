import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { ApplyResult } from '../parts.ts';
import type { Command, LogEntry } from '../state.ts';
import { applyResultChecker, replicaConsistency } from './execution.ts';

const put = (key: string, value: unknown): Command => ({ op: 'put', key, value }) as Command;
const get = (key: string): Command => ({ op: 'get', key });
const logWith = (...commands: Command[]): LogEntry[] => commands.map((command) => ({ term: 1, command }));
const ok = (value: unknown = null): ApplyResult => ({ ok: true, value }) as ApplyResult;
const failure: ApplyResult = { ok: false, error: 'whatever it says' };

/** S1 commits all commands and applies them with these results. */
function applyAll(commands: readonly Command[], results: readonly ApplyResult[]): TraceBuilder {
  const log = logWith(...commands);
  const trace = new TraceBuilder({ S1: { log }, S2: { log } }).step('S1', { commitIndex: log.length });
  for (const [i, entry] of log.entries()) trace.apply('S1', i + 1, entry, results[i]);
  return trace;
}

describe('results match a sequential execution of the log (Raft §2)', () => {
  test.each<[string, Command[], ApplyResult[]]>([
    ['get returns the latest put', [put('x', 1), get('x'), put('x', 2), get('x')], [ok(), ok(1), ok(), ok(2)]],
    [
      'get returns null for a deleted or missing key',
      [put('x', 1), { op: 'delete', key: 'x' }, get('x'), get('y')],
      [ok(), ok(), ok(), ok()],
    ],
    [
      'cas writes if the expected value matches',
      [put('x', [1]), { op: 'cas', key: 'x', expected: [1], value: 2 }, get('x')],
      [ok(), ok(), ok(2)],
    ],
    [
      'cas refuses another value, or none',
      [
        { op: 'cas', key: 'x', expected: null, value: 2 },
        put('x', 1),
        { op: 'cas', key: 'x', expected: 2, value: 3 },
        get('x'),
      ],
      [failure, ok(), failure, ok(1)],
    ],
    [
      'noop asks for nothing, and an unknown operation is refused',
      [{ op: 'noop' }, { op: 'grow' } as never],
      [ok(), failure],
    ],
    [
      'a key is a key, whatever its name',
      [put('__proto__', 1), get('__proto__'), get('toString')],
      [ok(), ok(1), ok()],
    ],
  ])('%s', (_name, commands, results) => {
    expect(applyAll(commands, results).violation(applyResultChecker)).toBeUndefined();
  });

  test('reports a wrong value', () => {
    expect(applyAll([put('x', 1), get('x')], [ok(), ok()]).violation(applyResultChecker)).toMatchObject({
      summary:
        'S1 applied entry 2, {"key":"x","op":"get"}, and got the wrong result; the expected one follows from the entries before it',
      got: '{"ok":true,"value":null}',
      expected: 'ok, value 1',
      nodes: ['S1'],
    });
  });

  test('reports success instead of failure, and vice versa', () => {
    expect(
      applyAll([{ op: 'cas', key: 'x', expected: 1, value: 2 }], [ok()]).violation(applyResultChecker)?.expected,
    ).toBe('not ok');
    expect(applyAll([put('x', 1)], [failure]).violation(applyResultChecker)).toBeDefined();
  });

  test('checks every server, also after a restart', () => {
    const trace = (value: number): TraceBuilder =>
      applyAll([put('x', 1), get('x')], [ok(), ok(1)])
        .step('S2', { commitIndex: 2 })
        .crashAndRestart('S2')
        .apply('S2', 1, logWith(put('x', 1))[0] as LogEntry)
        .apply('S2', 2, logWith(get('x'))[0] as LogEntry, ok(value));
    expect(trace(1).violation(applyResultChecker)).toBeUndefined();
    expect(trace(2).violation(applyResultChecker)).toBeDefined();
  });
});

describe('a request is executed once (Raft §8)', () => {
  const withSession = (command: Command, seq: number, clientId = 'c'): Command => ({ ...command, clientId, seq });
  const swap = (seq: number): Command => withSession({ op: 'cas', key: 'x', expected: 1, value: 2 }, seq);

  test('requires a duplicate request to return its original result', () => {
    const commands = [put('x', 1), swap(1), swap(1), get('x')];
    expect(applyAll(commands, [ok(), ok(), ok(), ok(2)]).violation(applyResultChecker)).toBeUndefined();
    const violation = applyAll(commands, [ok(), ok(), failure, ok(2)]).violation(applyResultChecker);
    expect(violation?.expected).toBe('ok, value null');
    expect(violation?.summary).toMatch(/applied entry 3, .* the same request as entry 2,/);
  });

  test('requires duplicate and older requests to leave the state unchanged', () => {
    const commands = [withSession(put('x', 1), 1), put('x', 2), withSession(put('x', 1), 1), get('x')];
    expect(applyAll(commands, [ok(), ok(), ok(), ok(2)]).violation(applyResultChecker)).toBeUndefined();
    expect(applyAll(commands, [ok(), ok(), ok(), ok(1)]).violation(applyResultChecker)).toBeDefined();
    const older = [withSession(put('x', 1), 2), withSession(put('x', 3), 1), get('x')];
    expect(applyAll(older, [ok(), failure, ok(1)]).violation(applyResultChecker)).toBeUndefined();
    expect(applyAll(older, [ok(), ok(), ok(3)]).violation(applyResultChecker)).toBeDefined();
  });

  test('does not deduplicate across clients, or commands without a session', () => {
    const commands = [
      withSession(put('x', 1), 1),
      withSession(put('x', 2), 1, 'd'),
      put('y', 1),
      put('y', 2),
      get('x'),
      get('y'),
    ];
    expect(applyAll(commands, [ok(), ok(), ok(), ok(), ok(2), ok(2)]).violation(applyResultChecker)).toBeUndefined();
  });
});

describe('entries hidden by a snapshot', () => {
  const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null };
  const [entry] = logWith(get('x')) as [LogEntry];

  test('skips results that depend on the initial snapshot', () => {
    const trace = new TraceBuilder({ S1: { log: [entry], lastDiscardedIndex: 2, snapshot } })
      .step('S1', { commitIndex: 3 })
      .apply('S1', 3, entry, ok(7));
    expect(trace.violation(applyResultChecker)).toBeUndefined();
  });

  test("fills the gap from another server's log", () => {
    const log = [...logWith(put('x', 1), put('x', 2)), entry];
    const trace = new TraceBuilder({ S1: { log: [entry], lastDiscardedIndex: 2, snapshot }, S2: { log } })
      .step('S1', { commitIndex: 3 })
      .step('S2', { commitIndex: 2 });
    expect(trace.apply('S1', 3, entry, ok(2)).violation(applyResultChecker)).toBeUndefined();
    expect(trace.apply('S1', 3, entry, ok(7)).violation(applyResultChecker)).toBeDefined();
  });

  test('recovers entries that are committed and compacted in one step', () => {
    const log = [...logWith(put('x', 1), put('x', 2)), entry];
    const trace = new TraceBuilder({ S1: { log } })
      .step('S1', { commitIndex: 2, log: [entry], lastDiscardedIndex: 2, snapshot })
      .step('S1', { commitIndex: 3 });
    expect(trace.apply('S1', 3, entry, ok(1)).violation(applyResultChecker)).toBeDefined();
  });
});

const threeServers = { S1: {}, S2: {}, S3: {} };

describe('equal logs produce equal state machines and sessions (Raft §2, §8)', () => {
  test('reports different state machines at the same lastApplied', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 2 }, { digest: 'x=1' })
      .step('S2', { lastApplied: 2 }, { digest: 'x=2' });
    expect(trace.violation(replicaConsistency)).toMatchObject({
      summary: 'S1 and S2 both applied the entries up to 2, and their machines differ',
      got: 'x=2',
      expected: 'as at S1: x=1',
      nodes: ['S1', 'S2'],
    });
  });

  test('reports different sessions at the same lastApplied', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 2, sessions: { c: { seq: 1 } } }, { digest: 'x=1' })
      .step('S2', { lastApplied: 2, sessions: {} }, { digest: 'x=1' });
    expect(trace.violation(replicaConsistency)).toMatchObject({
      summary: 'S1 and S2 both applied the entries up to 2, and their client sessions differ',
      got: '{}',
    });
  });

  test('ignores empty session containers', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 2, sessions: { byClient: new Map(), c: {} } }, { digest: 'x=1' })
      .step('S2', { lastApplied: 2, sessions: {} }, { digest: 'x=1' });
    expect(trace.violation(replicaConsistency)).toBeUndefined();
  });

  test('reports a different state machine after a restart', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 2 }, { digest: 'x=1' })
      .crashAndRestart('S1')
      .step('S1', { lastApplied: 2 }, { digest: 'x=2' });
    expect(trace.violation(replicaConsistency)?.summary).toBe(
      'S1 applied the entries up to 2 again, but its machines differ between the first and the second run',
    );
  });

  test('allows equal states regardless of history and key order', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 1, sessions: { a: 1, b: 2 } }, { digest: 'x=1' })
      .step('S1', { lastApplied: 2 }, { digest: 'x=2' })
      .step('S2', { lastApplied: 1, sessions: { b: 2, a: 1 } }, { digest: 'x=1' })
      .step('S3', { lastApplied: 2, sessions: { b: 2, a: 1 } }, { digest: 'x=2' });
    expect(trace.violation(replicaConsistency)).toBeUndefined();
  });

  test('skips steps that have no digest or leave lastApplied unchanged', () => {
    const trace = new TraceBuilder(threeServers)
      .step('S1', { lastApplied: 1 }, { digest: 'x=1' })
      .step('S2', { lastApplied: 1 }, { digest: 'x=1' })
      .step('S2', { machine: { x: 2 } }, { digest: 'x=2' })
      .step('S3', { lastApplied: 1 });
    expect(trace.violation(replicaConsistency)).toBeUndefined();
  });
});
