import { expect, test } from 'vitest';
import {
  acceptIn,
  ballotOf,
  multiPaxosTraceBuilder,
  prepareFrom,
  promiseOf,
  votedState,
} from '../../testing/harness/multi-paxos-trace-builder.ts';
import type { Message, NodeEvent } from '../../harness/node/node.ts';
import type { Command } from '../raft/state.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { observeMultiPaxos } from './observations.ts';

const [ballot1, ballot2] = [ballotOf(1), ballotOf(2, 'S2')];
const [x, y]: readonly [Command, Command] = [
  { op: 'get', key: 'x', clientId: 'c', seq: 1 },
  { op: 'get', key: 'y' },
];
const observe = ({ events }: { readonly events: readonly TraceEvent[] }) => observeMultiPaxos([['a test', events]]);
const event = (from: string, message: Message): { event: NodeEvent } => ({ event: { kind: 'message', from, message } });

test('records whether a prepare skips an open slot or covers only one slot', () => {
  const trace = multiPaxosTraceBuilder()
    .step('S1', { chosen: { 1: x } })
    .send('S1', 'S2', prepareFrom(ballot1, 2))
    .send('S1', 'S3', prepareFrom(ballot1, 2))
    .send('S1', 'S2', prepareFrom(ballotOf(2), 3, 3));
  expect(observe(trace).prepared.map(({ skips, isForOne }) => [skips, isForOne])).toEqual([
    [false, false],
    [true, true],
  ]);
});

test("counts the promises for a proposal's ballot, with and without matching its slot", () => {
  const promised: { event: NodeEvent } = {
    event: { kind: 'reply', from: 'S2', request: prepareFrom(ballot1, 4), reply: promiseOf(ballot1) },
  };
  const trace = multiPaxosTraceBuilder()
    .send('S1', 'S2', prepareFrom(ballot1, 4))
    .step('S1', {}, promised)
    .step('S1', {}, promised)
    .send('S1', 'S2', acceptIn(ballot1, 5, x))
    .send('S1', 'S2', acceptIn(ballot1, 3, x))
    .send('S1', 'S2', acceptIn(ballot2, 5, x));
  expect(
    observe(trace).proposed.map(({ isOwn, promises, promisesForOthers }) => [isOwn, promises, promisesForOthers]),
  ).toEqual([
    [true, 2, 2],
    [true, 0, 2],
    [false, 0, 0],
  ]);
});

test('records whether a leader steps down on seeing a higher ballot', () => {
  const asLeader = multiPaxosTraceBuilder().step('S1', { role: 'leader', ballot: ballot1 });
  expect(
    observe(
      asLeader
        .step('S1', {}, event('S2', prepareFrom(ballot2, 1)))
        .step('S1', { role: 'follower' }, event('S2', prepareFrom(ballot2, 1))),
    ).overruled.map(({ leadsOn }) => leadsOn),
  ).toEqual([true, false]);
});

test('detects a watermark applied to a vote from another ballot', () => {
  const countStaleLearns = (votes: ReturnType<typeof votedState>) =>
    observe(
      multiPaxosTraceBuilder()
        .step('S3', votes)
        .step('S3', { chosen: { 1: x } }, event('S2', { type: 'decide', n: ballot2, chosenUpTo: 1 } as Message)),
    ).learnedOld.length;
  expect([
    countStaleLearns(votedState(ballot2, { 1: { n: ballot2, v: x } })),
    countStaleLearns(votedState(ballot2, { 1: { n: ballot1, v: x } })),
    countStaleLearns(votedState(ballot2, { 1: { n: ballot1, v: y } })),
  ]).toEqual([0, 1, 0]);
});

test("detects a request with two results and a gap in a leader's slots", () => {
  const trace = multiPaxosTraceBuilder()
    .apply('S1', 1, x as never)
    .apply('S1', 2, x as never)
    .apply('S1', 3, x as never, { ok: false, error: 'no' })
    .step('S2', { role: 'leader', lastApplied: 2, accepted: { 4: { n: ballot2, v: y } } });
  expect([observe(trace).repeated.length, observe(trace).holes]).toEqual([1, [{ test: 'a test', node: 'S2' }]]);
});
