import { expect, test } from 'vitest';
import {
  accept,
  accepted,
  ballot,
  paxosTraceBuilder,
  acceptedState,
  nack,
  prepare,
  promise,
} from '../../testing/harness/paxos-trace-builder.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import type { Message, NodeEvent } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { observeApplyChannel } from '../raft/observations/channel.ts';
import { observeReplication } from '../raft/observations/live.ts';
import { observePaxos } from './observations.ts';
import { observeLogs } from '../raft/observations/logs.ts';

const [ballot1, ballot2, ballot3] = [ballot(1), ballot(2), ballot(3)];

const observe = ({ events }: { readonly events: readonly TraceEvent[] }) => observePaxos([['a test', events]]);
const onReply = (from: string, request: Message, reply: unknown): { event: NodeEvent } => ({
  event: { kind: 'reply', from, request, reply },
});

test('records a promise that is sent before it is on disk', () => {
  const trace = paxosTraceBuilder()
    .stepAndPersist('S1', { promised: ballot2 })
    .reply('S1', 'C1', prepare(ballot2), promise(ballot2))
    .step('S2', { promised: ballot3 })
    .reply('S2', 'C1', prepare(ballot3), promise(ballot3))
    .reply('S3', 'C1', prepare(ballot3), nack(ballot3, ballot3));
  expect(observe(trace).unwrittenPromises).toEqual([{ test: 'a test', node: 'S2' }]);
});

test.each([
  ['S2', ballot3, 1],
  ['S2', ballot1, 0],
  ['S1', ballot3, 0],
])('a decision after votes of S1 and then %s, in the ballot %j, mixes ballots: %i', (from, n, count) => {
  const trace = paxosTraceBuilder()
    .step('C1', {}, onReply('S1', accept(ballot1), accepted(ballot1)))
    .step('C1', {}, onReply(from, accept(n), accepted(n)))
    .decide('C1', 'a');
  expect(observe(trace).mixedQuorums).toHaveLength(count);
});

test("the Raft and Paxos observers ignore each other's traces and malformed messages", () => {
  const paxos = paxosTraceBuilder()
    .stepAndPersist('S1', acceptedState(ballot1))
    .step('S1', {}, { event: { kind: 'message', from: 'C1', message: { type: 'accept' } } })
    .step('C1', {}, onReply('S1', { type: 'prepare' }, null))
    .reply('S1', 'C1', prepare(ballot1), 'what?')
    .send('C1', 'S1', prepare(ballot1))
    .decide('C1', 'a');
  const traces = [['a test', paxos.events]] as const;
  for (const observations of [observeLogs(traces), observeReplication(traces), observeApplyChannel(traces)]) {
    expect(Object.values(observations).flat()).toEqual([]);
  }
  const raft = new TraceBuilder({ S1: {}, S2: {} })
    .stepAndPersist('S1', { currentTerm: 1 })
    .send('S1', 'S2', { type: 'RequestVote' })
    .crashAndRestart('S1');
  expect(Object.values(observe(raft)).flat()).toEqual([]);
});
