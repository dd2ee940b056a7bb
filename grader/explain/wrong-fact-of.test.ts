import { expect, test } from 'vitest';
import type { TraceEvent } from '../harness/trace/events.ts';
import { wrong } from '../harness/trace/wrong-fact.ts';
import { findRelayedResult } from './wrong-fact-of.ts';

const request = { type: 'read' };
const result = { type: 'read_ok', value: 0 };
const begins: TraceEvent = {
  kind: 'step',
  at: 0,
  node: 'C1',
  event: { kind: 'client', message: request },
  before: {},
  after: {},
  changed: [],
  output: [],
};
const replies: TraceEvent = {
  kind: 'leave',
  at: 0,
  node: 'S2',
  departure: { kind: 'reply', to: 'C1', request, reply: result, id: 1 },
};
const ends: TraceEvent = {
  kind: 'leave',
  at: 0,
  node: 'C1',
  departure: { kind: 'answer', request, reply: { type: 'ok', result }, id: 2 },
};

test("traces a client's result to the server that gave it", () => {
  expect(findRelayedResult([begins, replies, ends])).toEqual({ ...wrong.action('reply', result, 'value'), node: 'S2' });
});

test('leaves the fault with a client that used the reply to an earlier operation', () => {
  expect(findRelayedResult([replies, begins, ends])).toBeUndefined();
});
