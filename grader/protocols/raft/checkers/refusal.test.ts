import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { Command } from '../state.ts';
import { justifiedRejections } from './answer.ts';

const put: Command = { op: 'put', key: 'x', value: 1 };
const failingCas: Command = { op: 'cas', key: 'x', expected: 1, value: 2 };
const refusal = { ok: false, error: 'no such key' };

test.each([
  ['allows the refusal of a committed cas that fails', failingCas, 1, refusal, false],
  ['allows an unknown outcome', put, 0, { ok: false, error: 'unknown' }, false],
  ['reports a refusal before the commit', failingCas, 0, refusal, true],
  ['reports the refusal of a command that succeeds', put, 1, refusal, true],
  ['reports a reply that is not a result', put, 1, 7, true],
])('%s', (_name, command, commitIndex, reply, isViolation) => {
  const trace = new TraceBuilder({ S1: { log: [{ term: 1, command }] } })
    .step('S1', { commitIndex })
    .answer('S1', { command }, reply);
  expect(trace.violation(justifiedRejections) !== undefined).toBe(isViolation);
});

const notLeader = { ok: false, error: 'not-leader' };
const request = { kind: 'client', message: { command: put } } as const;
const appended = { log: [{ term: 1, command: put }] };

test('reports a command that is committed before or after its only request got not-leader', () => {
  const start = () => new TraceBuilder({ S1: { log: [] } }).step('S1', appended, { event: request });
  const denied = () => start().answer('S1', request.message, notLeader);
  expect(denied().violation(justifiedRejections)).toBeUndefined();
  for (const trace of [
    denied().step('S1', { commitIndex: 1 }),
    start().step('S1', { commitIndex: 1 }).answer('S1', request.message, notLeader),
  ])
    expect(trace.violation(justifiedRejections)?.summary).toContain('S1 replied not-leader');
});

test('allows not-leader if another request, or the initial log, has the same command', () => {
  const retried = new TraceBuilder({ S1: { log: [] }, S2: { log: [] } })
    .step('S2', {}, { event: request })
    .answer('S2', request.message, notLeader)
    .step('S1', appended, { event: request });
  const inherited = new TraceBuilder({ S1: appended })
    .step('S1', {}, { event: request })
    .answer('S1', request.message, notLeader);
  for (const trace of [retried, inherited])
    expect(trace.step('S1', { commitIndex: 1 }).violation(justifiedRejections)).toBeUndefined();
});
