import { expect, test } from 'vitest';
import type { KvRequest } from '../../../harness/node/kv.ts';
import type { NodeEvent } from '../../../harness/node/node.ts';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { serverLinearizability } from './server-linearizability.ts';

const write: KvRequest = { type: 'write', key: 'x', value: 1, clientId: 'C2', seq: 1 };
const read: KvRequest = { type: 'read', key: 'x', clientId: 'C1', seq: 1 };
const missing = { type: 'error', code: 20 };

const arrival = (message: KvRequest): { event: NodeEvent } => ({
  event: { kind: 'message', from: message.clientId, message },
});
const start = (): TraceBuilder => new TraceBuilder({ S1: {}, S2: {} });
const withWrite = (trace: TraceBuilder, reply: object = { type: 'write_ok' }): TraceBuilder =>
  trace.step('S2', {}, arrival(write)).reply('S2', 'C2', write, reply);
const withRead = (trace: TraceBuilder, reply: object): TraceBuilder =>
  trace.step('S1', {}, arrival(read)).reply('S1', 'C1', read, reply);

test('reports a read that misses a write whose result was sent before it arrived', () => {
  expect(withRead(withWrite(start()), missing).violation(serverLinearizability)).toMatchObject({ expected: '1' });
});

test.each([
  { type: 'read_ok', value: 1 },
  { type: 'error', code: 11 },
])('allows the reply %j', (reply) => {
  expect(withRead(withWrite(start()), reply).violation(serverLinearizability)).toBeUndefined();
});

test.each([{ type: 'read_ok', value: 1 }, missing])('allows %j after a write with an unknown outcome', (reply) => {
  const trace = withRead(withWrite(start(), { type: 'error', code: 13 }), reply);
  expect(trace.violation(serverLinearizability)).toBeUndefined();
});

test.each([1, 2])('allows an old value for an overlapping read, after request %i has arrived', (seq) => {
  const trace = withWrite(start().step('S1', {}, arrival(read)))
    .step('S1', {}, arrival({ ...read, seq }))
    .reply('S1', 'C1', read, missing);
  expect(trace.violation(serverLinearizability)).toBeUndefined();
});
