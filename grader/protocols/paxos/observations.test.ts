import { describe, expect, test } from 'vitest';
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
import { observeVotes } from '../raft/observations/votes.ts';

const [ballot1, ballot2, ballot3] = [ballot(1), ballot(2), ballot(3)];

const observe = ({ events }: { readonly events: readonly TraceEvent[] }) => observePaxos([['a test', events]]);
const onMessage = (message: Message, from = 'C1'): { event: NodeEvent } => ({
  event: { kind: 'message', from, message },
});
const onReply = (from: string, request: Message, reply: unknown): { event: NodeEvent } => ({
  event: { kind: 'reply', from, request, reply },
});

describe('acceptor observations', () => {
  test('records whether a promise was persisted and whether it hides a vote', () => {
    const trace = paxosTraceBuilder()
      .stepAndPersist('S1', { promised: ballot2, acceptedN: ballot1, acceptedV: 'a' })
      .reply('S1', 'C1', prepare(ballot2), promise(ballot2, ballot1, 'a'))
      .step('S1', { promised: ballot3 })
      .reply('S1', 'C1', prepare(ballot3), promise(ballot3))
      .reply('S1', 'C1', prepare(ballot3), nack(ballot3, ballot3));
    expect(observe(trace).promises).toEqual([
      { test: 'a test', node: 'S1', wasUnwritten: false, hides: false },
      { test: 'a test', node: 'S1', wasUnwritten: true, hides: true },
    ]);
  });

  test('detects a lowered promise', () => {
    const lowered = paxosTraceBuilder().step('S1', { promised: ballot2 }).step('S1', { promised: ballot1 });
    expect(observe(lowered).lowered).toHaveLength(1);
  });

  test('detects a promise that is recorded only after a write completes', () => {
    const late = paxosTraceBuilder()
      .step('S1', { promised: ballot2 }, { event: { kind: 'durable' } })
      .step('S1', {}, { event: { kind: 'durable' } })
      .step('S1', { promised: ballot3 });
    expect(observe(late).late).toEqual([{ test: 'a test', node: 'S1' }]);
  });

  test('records how an accept request compares with the promise, and its effect', () => {
    const trace = paxosTraceBuilder()
      .step('S1', { promised: ballot2 })
      .step('S1', {}, onMessage(accept(ballot2)))
      .step('S1', { acceptedN: ballot3, acceptedV: 'a' }, onMessage(accept(ballot3)))
      .step('S1', { acceptedN: ballot1, acceptedV: 'b' }, onMessage(accept(ballot1, 'b')));
    const location = { test: 'a test', node: 'S1' };
    expect(observe(trace).accepts).toEqual([
      { ...location, order: 'equal', isAccepted: false, leftPromise: false, overwrites: false },
      { ...location, order: 'above', isAccepted: true, leftPromise: true, overwrites: false },
      { ...location, order: 'below', isAccepted: true, leftPromise: false, overwrites: true },
    ]);
  });

  test('records whether an acceptance was persisted before the reply', () => {
    const trace = paxosTraceBuilder()
      .step('S1', acceptedState(ballot1))
      .reply('S1', 'C1', accept(ballot1), accepted(ballot1))
      .written('S1')
      .reply('S1', 'C1', accept(ballot1), accepted(ballot1));
    expect(observe(trace).acceptances.map(({ wasUnwritten }) => wasUnwritten)).toEqual([true, false]);
  });
});

describe('proposer observations', () => {
  test("records whether a ballot is new, reused after a restart, or another proposer's", () => {
    const trace = paxosTraceBuilder()
      .send('C1', 'S1', prepare(ballot1))
      .send('C1', 'S2', prepare(ballot1))
      .crashAndRestart('C1')
      .send('C1', 'S1', prepare(ballot1))
      .send('C2', 'S1', prepare(ballot1))
      .send('C2', 'S1', prepare(ballot2));
    expect(observe(trace).begun.map(({ node, reused }) => [node, reused])).toEqual([
      ['C1', undefined],
      ['C1', 'own'],
      ['C2', 'other'],
      ['C2', undefined],
    ]);
  });

  test('records the promises received before a proposal', () => {
    const trace = paxosTraceBuilder()
      .step('C1', { proposal: { v: 'own' } })
      .step('C1', {}, onReply('S1', prepare(ballot3), promise(ballot3, ballot1, 'a')))
      .step('C1', {}, onReply('S1', prepare(ballot3), promise(ballot3, ballot1, 'a')))
      .step('C1', {}, onReply('S2', prepare(ballot3), promise(ballot3, ballot2, 'b')))
      .step('C1', {}, onReply('S3', prepare(ballot2), promise(ballot2)))
      .send('C1', 'S1', accept(ballot3, 'a'))
      .send('C1', 'S2', accept(ballot3, 'a'));
    expect(observe(trace).proposals).toEqual([
      {
        test: 'a test',
        node: 'C1',
        v: 'a',
        servers: 3,
        promises: 2,
        answers: 4,
        isOwn: false,
        wasTold: true,
        wasToldThis: true,
        isHighest: false,
      },
    ]);
  });

  test('counts the votes for a learned value within one ballot and across ballots', () => {
    const trace = paxosTraceBuilder()
      .step('C1', {}, onReply('S1', accept(ballot1), accepted(ballot1)))
      .step('C1', {}, onReply('S1', accept(ballot1), accepted(ballot1)))
      .step('C1', {}, onReply('S2', accept(ballot3), accepted(ballot3)))
      .decide('C1', 'a');
    expect(observe(trace).learned).toEqual([
      { test: 'a test', node: 'C1', v: 'a', servers: 3, votes: 1, votesOfAll: 2 },
    ]);
  });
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
  for (const observations of [
    observeLogs(traces),
    observeVotes(traces),
    observeReplication(traces),
    observeApplyChannel(traces),
  ]) {
    expect(Object.values(observations).flat()).toEqual([]);
  }
  const raft = new TraceBuilder({ S1: {}, S2: {} })
    .stepAndPersist('S1', { currentTerm: 1 })
    .send('S1', 'S2', { type: 'RequestVote' })
    .crashAndRestart('S1');
  expect(Object.values(observe(raft)).flat()).toEqual([]);
});
