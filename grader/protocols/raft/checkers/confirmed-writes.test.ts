import { expect, test } from 'vitest';
import { Broken } from '../../../harness/trace/checker.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { confirmedWrites } from './confirmed-writes.ts';

const read = { type: 'read', key: 'x', clientId: 'R1', seq: 1 };
const replyTo = (request: object, reply: unknown): TraceEvent => ({
  kind: 'leave',
  at: 0,
  node: 'S1',
  departure: { kind: 'answer', request, reply, id: 1 },
});
const arrives: TraceEvent = {
  kind: 'step',
  at: 0,
  node: 'S1',
  event: { kind: 'client', message: read },
  before: {},
  after: {},
  changed: [],
  output: [],
};
const confirms = (key: string) =>
  replyTo({ type: 'write', key, value: 1, clientId: 'D1', seq: 1 }, { type: 'write_ok' });
const missing = replyTo(read, { type: 'error', code: 20 });

test.each([
  ['a read misses a confirmed write', [confirms('x'), arrives, missing], true],
  ['the read first arrived before the confirmation', [arrives, confirms('x'), arrives, missing], false],
  ['another key was written', [confirms('y'), arrives, missing], false],
  ['the read is refused', [confirms('x'), arrives, replyTo(read, { type: 'error', code: 11 })], false],
  ['the reply is malformed', [confirms('x'), arrives, replyTo(read, null)], false],
])('%s', (_name, events, isViolation) => {
  const outcome = events.reduce<typeof confirmedWrites.start | Broken>(
    (memory, event) => (memory instanceof Broken ? memory : confirmedWrites.step(memory, event)),
    confirmedWrites.start,
  );
  expect(outcome instanceof Broken).toBe(isViolation);
});
