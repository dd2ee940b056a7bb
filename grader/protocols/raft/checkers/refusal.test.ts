import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { Command } from '../state.ts';
import { justifiedRejections } from './refusal.ts';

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
