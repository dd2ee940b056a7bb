import { expect, test } from 'vitest';
import {
  acceptedIn,
  acceptIn,
  ballotOf,
  multiPaxosTraceBuilder,
  prepareFrom,
  promiseOf,
  votedState,
} from '../../testing/harness/multi-paxos-trace-builder.ts';
import type { Command } from '../raft/state.ts';
import { narrate } from '../../explain/transcript/narrate.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import '../index.ts';

const [ballot1, ballot2] = [ballotOf(1), ballotOf(2, 'S2')];
const put: Command = { op: 'put', key: 'x', value: 'a', clientId: 'c1', seq: 3 };
const swap: Command = { op: 'cas', key: 'x', expected: 'a', value: 'b' };

const sampleTrace = () =>
  multiPaxosTraceBuilder({ S2: votedState(ballot1, { 4: { n: ballot1, v: swap } }) })
    .step(
      'S2',
      { promised: ballot2, role: 'candidate', ballot: ballot2, fromSlot: 4 },
      { event: { kind: 'timer', name: 'election' } },
    )
    .step('S3', { promised: ballot2 }, { event: { kind: 'message', from: 'S2', message: prepareFrom(ballot2, 4) } })
    .step(
      'S2',
      { role: 'leader', accepted: { 4: { n: ballot2, v: swap } } },
      {
        event: {
          kind: 'reply',
          from: 'S3',
          request: prepareFrom(ballot2, 4),
          reply: promiseOf(ballot2, { slot: 4, n: ballot1, v: swap }),
        },
      },
    )
    .step(
      'S3',
      { accepted: { 4: { n: ballot2, v: swap } } },
      { event: { kind: 'message', from: 'S2', message: acceptIn(ballot2, 4, swap) } },
    )
    .step(
      'S2',
      { chosen: { 4: swap, 5: { op: 'noop' } } },
      { event: { kind: 'reply', from: 'S3', request: acceptIn(ballot2, 4, swap), reply: acceptedIn(ballot2, 4) } },
    )
    .step(
      'S2',
      { role: 'follower', ballot: null },
      {
        event: {
          kind: 'reply',
          from: 'S1',
          request: acceptIn(ballot2, 5, put),
          reply: { type: 'nack', n: ballot2, promised: ballotOf(3) },
        },
      },
    );

test('formats a Multi-Paxos trace with slot numbers', () => {
  expect(sampleTrace().events.flatMap(narrate)).toEqual([
    'S2: its election timer fires',
    '  S2 promised 1.S1 → 2.S2',
    '  S2 becomes candidate for ballot 2.S2, from slot 4',
    'S2 ──prepare(2.S2, from slot 4)──▶ S3',
    '  S3 promised none → 2.S2',
    'S3 ──promise(2.S2, accepted 4: 1.S1 cas x a→b)──▶ S2',
    '  S2 becomes leader for ballot 2.S2, from slot 4',
    '  S2 accepts in slot 4: 2.S2 cas x a→b',
    'S2 ──accept(2.S2, slot 4, cas x a→b)──▶ S3',
    '  S3 accepts in slot 4: 2.S2 cas x a→b',
    'S3 ──accepted(2.S2, slot 4)──▶ S2',
    '  S2 learns slot 4: cas x a→b, 5: noop',
    'S1 ──nack(2.S2, promised 3.S1) for accept(2.S2, slot 5, put x a (c1, request 3))──▶ S2',
    '  S2 becomes a follower',
  ]);
});

test('counts the coverage events of a run', () => {
  expect(reachOf(sampleTrace().events)).toEqual({
    'leaders elected': 1,
    'leaders deposed': 1,
    'promises with values': 1,
    'values accepted': 2,
    'commands chosen': 1,
    'no-ops chosen': 1,
    refusals: 1,
  });
});
