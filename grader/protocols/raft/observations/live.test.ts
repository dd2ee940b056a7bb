import { describe, expect, test } from 'vitest';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { AppendEntries } from '../messages.ts';
import { freshRaftState, type RaftState } from '../state.ts';
import { logOf } from '../script.ts';
import type { StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import { changedFields } from '../../../harness/trace/trace.ts';
import { observeReplication, type ReplicationObservations } from './live.ts';

const stateOf = (fields: Partial<RaftState>): StateCopy => ({ ...freshRaftState(), ...fields });
const servers = ['S1', 'S2', 'S3'];
const log = logOf(1, 2);
const leaderState: Partial<RaftState> = { role: 'leader', currentTerm: 2, log };

const begin: TraceEvent = {
  kind: 'begin',
  at: 0,
  states: Object.fromEntries(servers.map((node) => [node, stateOf({})])),
  disks: Object.fromEntries(servers.map((node) => [node, stateOf({ log: node === 'S1' ? log : [] })])),
};

function step(
  at: number,
  event: NodeEvent,
  before: Partial<RaftState> = leaderState,
  after: Partial<RaftState> = {},
): TraceEvent {
  const from = stateOf(before);
  const to = { ...from, ...after };
  return { kind: 'step', at, node: 'S1', event, before: from, after: to, changed: changedFields(from, to), output: [] };
}

const message: AppendEntries = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'S1',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: log.slice(1),
  leaderCommit: 0,
};
const sends = (at: number, to: string, sent: AppendEntries = message): TraceEvent => ({
  kind: 'leave',
  at,
  node: 'S1',
  departure: { kind: 'send', to, message: sent, id: 0 },
});
const replyFrom = (from: string, reply: object = { term: 2, success: true }): NodeEvent => ({
  kind: 'reply',
  from,
  request: message,
  reply,
});
const heartbeat: NodeEvent = { kind: 'timer', name: 'heartbeat' };
const request = { command: { op: 'put', key: 'x', value: 1 } } as const;
const client: NodeEvent = { kind: 'client', message: request };

const observe = (...events: TraceEvent[]): ReplicationObservations =>
  observeReplication([['a test', [begin, ...events]]]);

describe('relays (sequential replication)', () => {
  test('records a reply that triggers a message to exactly one other peer', () => {
    const { relays } = observe(
      step(0, heartbeat),
      sends(0, 'S2'),
      step(5, replyFrom('S2')),
      sends(5, 'S3'),
      step(60, heartbeat),
    );
    expect(relays).toEqual([{ test: 'a test', node: 'S1', from: 'S2', to: 'S3' }]);
  });

  test.each<[string, TraceEvent[]]>([
    ['a new attempt at the same', [sends(5, 'S2')]],
    ['messages for several', [sends(5, 'S2'), sends(5, 'S3')]],
    ['the effects of the next event', [step(5, heartbeat), sends(5, 'S3')]],
  ])('ignores %s', (_name, laterEvents) => {
    expect(
      observe(step(0, heartbeat), sends(0, 'S2'), step(5, replyFrom('S2')), ...laterEvents, step(60, heartbeat)).relays,
    ).toEqual([]);
  });
});

describe('hushes (stalled heartbeats)', () => {
  const round = [step(0, heartbeat), sends(0, 'S2'), sends(0, 'S3'), step(5, replyFrom('S2'))];

  test("measures a leader's silence until its next message or the end of the run", () => {
    expect(observe(...round, step(120, heartbeat), sends(120, 'S2')).hushes.map(({ ms }) => ms)).toEqual([120]);
    expect(observe(...round, step(130, heartbeat)).hushes.map(({ ms }) => ms)).toEqual([130]);
  });

  test('ignores silence if no peer or every peer has replied, the disk is slow, or no heartbeat is due', () => {
    expect(observe(step(0, heartbeat), sends(0, 'S2'), step(130, heartbeat)).hushes).toEqual([]);
    expect(observe(...round, step(6, replyFrom('S3')), step(130, heartbeat)).hushes).toEqual([]);
    expect(observe(...round, step(50, heartbeat), sends(50, 'S2')).hushes).toEqual([]);
    const write = { kind: 'leave', at: 10, node: 'S1', departure: { kind: 'persist' } } as const;
    const written = { kind: 'written', at: 120, node: 'S1', disk: stateOf({ log }) } as const;
    expect(observe(...round, write, written, sends(120, 'S2')).hushes).toEqual([]);
  });
});

describe('heldBack (delayed commits)', () => {
  test('measures from the reply that completes a majority to the commit', () => {
    const { heldBack, counted } = observe(
      step(0, heartbeat),
      step(10, replyFrom('S2')),
      step(90, replyFrom('S3'), leaderState, { commitIndex: 2 }),
    );
    expect(heldBack.map(({ ms }) => ms)).toEqual([80]);
    expect(counted).toEqual([{ test: 'a test', node: 'S1', confirmed: 2, peers: 2 }]);
  });

  test('ignores immediate commits, rejections and entries of another term', () => {
    expect(
      observe(
        step(10, replyFrom('S2'), leaderState, { commitIndex: 2 }),
        step(99, heartbeat, { ...leaderState, commitIndex: 2 }),
      ).heldBack,
    ).toEqual([]);
    expect(observe(step(10, replyFrom('S2', { term: 2, success: false })), step(99, heartbeat)).heldBack).toEqual([]);
    const inTerm3 = { ...leaderState, currentTerm: 3 };
    expect(observe(step(10, replyFrom('S2'), inTerm3), step(99, heartbeat, inTerm3)).heldBack).toEqual([]);
  });
});

test('records an AppendEntries sent by a non-leader in its current term', () => {
  const deposed = { ...leaderState, role: 'follower' } as const;
  expect(observe(step(0, heartbeat, leaderState, { role: 'follower' }), sends(0, 'S2')).strays).toHaveLength(1);
  expect(observe(step(0, heartbeat), sends(0, 'S2')).strays).toEqual([]);
  // The message was created while S1 led term 2, and emitted later.
  expect(observe(step(0, heartbeat, deposed, { currentTerm: 3 }), sends(0, 'S2')).strays).toEqual([]);
});

describe('client requests', () => {
  const ok = {
    kind: 'leave',
    at: 5,
    node: 'S1',
    departure: { kind: 'answer', request, reply: { ok: true, value: null }, id: 1 },
  } as const;
  const withEntry = { ...leaderState, log: [...log, { term: 2, ...request }] };

  test('records an ok sent before the entry is committed', () => {
    expect(observe(step(0, client, withEntry), ok).earlyOks).toHaveLength(1);
    expect(observe(step(0, client, { ...withEntry, commitIndex: 3 }), ok).earlyOks).toEqual([]);
  });

  test('measures the delay before a command is appended', () => {
    expect(
      observe(step(0, client), step(70, heartbeat, leaderState, { log: withEntry.log })).lateAppends.map(
        ({ ms }) => ms,
      ),
    ).toEqual([70]);
    expect(
      observe(step(0, client, leaderState, { log: withEntry.log }), step(70, heartbeat, withEntry)).lateAppends,
    ).toEqual([]);
    expect(observe(step(0, client), step(90, heartbeat)).lateAppends.map(({ ms }) => ms)).toEqual([90]);
  });
});

test('records a request added to `waiting` in a later step than its append', () => {
  const waiting = [{ index: 3, term: 2, request: 7 }];
  const longerLog = [...log, { term: 2, ...request }];
  expect(
    observe(
      step(0, client, leaderState, { log: longerLog }),
      step(2, { kind: 'durable' }, { ...leaderState, log: longerLog }, { waiting }),
    ).lateWaits,
  ).toHaveLength(1);
  expect(observe(step(0, client, leaderState, { log: longerLog, waiting }))).toMatchObject({
    lateWaits: [],
    misplacedWaits: [],
  });
  const tooLow = waiting.map((one) => ({ ...one, index: one.index - 1 }));
  expect(observe(step(0, client, leaderState, { log: longerLog, waiting: tooLow })).misplacedWaits).toHaveLength(1);
  // After waiting for a mutex, the code appends the entry and updates `waiting` in the same step.
  expect(
    observe(step(0, client), step(2, { kind: 'durable' }, leaderState, { log: longerLog, waiting })).lateWaits,
  ).toEqual([]);
});

test("records a non-leader that advances commitIndex without a leader's message", () => {
  const followerState = { ...leaderState, role: 'follower' } as const;
  expect(observe(step(0, replyFrom('S2'), followerState, { commitIndex: 2 })).ownCommits).toHaveLength(1);
  expect(
    observe(step(0, { kind: 'message', from: 'S2', message }, followerState, { commitIndex: 2 })).ownCommits,
  ).toEqual([]);
});
