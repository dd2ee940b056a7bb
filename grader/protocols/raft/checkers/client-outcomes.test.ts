import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { clientOutcomes } from './client-outcomes.ts';

const write = { type: 'write', key: 'x', value: 1, clientId: 'C1', seq: 4 };
const entry = { term: 2, command: { op: 'put', key: 'x', value: 1, clientId: 'C1', seq: 4 } };
const fail = { type: 'fail', code: 11 };
const ok = { type: 'ok', result: { type: 'write_ok' } };

const sent = (trace = new TraceBuilder({ S1: {}, C1: {} })) =>
  trace.step('C1', {}, { event: { kind: 'client', message: write } }).send('C1', 'S1', write);

test('rejects a failure that is reported before or after the write is executed', () => {
  expect(sent().answer('C1', write, fail).apply('S1', 7, entry).violation(clientOutcomes)?.got).toBe('fail');
  expect(sent().apply('S1', 7, entry).answer('C1', write, fail).violation(clientOutcomes)?.got).toBe('fail');
});

test("allows an unknown outcome, and the reuse of a failed request's seq", () => {
  expect(sent().answer('C1', write, { type: 'info' }).apply('S1', 7, entry).violation(clientOutcomes)).toBeUndefined();
  expect(
    sent(sent().answer('C1', write, fail))
      .apply('S1', 7, entry)
      .violation(clientOutcomes),
  ).toBeUndefined();
});

test('allows a success only after a server has reported one', () => {
  const event = { kind: 'reply', from: 'S1', request: write, reply: ok.result } as const;
  expect(sent().answer('C1', write, ok).violation(clientOutcomes)?.got).toBe('ok');
  expect(sent().step('C1', {}, { event }).answer('C1', write, ok).violation(clientOutcomes)).toBeUndefined();
});
