import { expect, test } from 'vitest';
import type { TraceEvent } from '../../harness/trace/events.ts';
import type { Ballot } from '../paxos/state.ts';
import type { MultiPaxosMessage, PrepareSlots } from './messages.ts';
import { noop, roundOf } from './script.ts';
import { freshReplica, type ReplicaState, type Slot } from './state.ts';
import { multiPaxosView, multiPaxosConvergence } from './view.ts';

const command = { op: 'put', key: 'x', value: 1 } as const;
const vote = { n: { round: 1, server: 'S1' }, v: command } as unknown as ReplicaState['accepted'][number];
const server = (id: string, state: Partial<ReplicaState>, disk: Pick<ReplicaState, 'accepted'> = { accepted: {} }) => ({
  id,
  state: { ...freshReplica({}), ...state },
  disk,
});

test('reports which servers have accepted, persisted, learned and applied a request', () => {
  const servers = [
    server('S1', { accepted: { 4: vote }, chosen: { 4: command }, lastApplied: 3 }, { accepted: { 4: vote } }),
    server('S2', { accepted: { 4: vote } }),
    server('S3', {}),
  ];
  expect(multiPaxosView.whereIs?.({ command }, servers, [])).toBe(
    'the command is in slot 4; accepted by S1, S2; on the disk of S1; learned as chosen by S1; applied by no server',
  );
  expect(multiPaxosView.whereIs?.({ command }, [server('S3', {})], [])).toBe(
    'no acceptor has accepted the command in any slot',
  );
});

const ballot = roundOf(2);

function sent(message: MultiPaxosMessage): TraceEvent {
  return { kind: 'leave', at: 0, node: 'S1', departure: { kind: 'send', to: 'S2', message, id: 0 } };
}

/** Describes the lag of S2 and then of its leader S1, which has prepared the slots up to `toSlot`. */
function lags(leader: Partial<ReplicaState>, follower: Partial<ReplicaState>, toSlot?: number): readonly string[] {
  const states = new Map([
    ['S1', { ...freshReplica({}), ballot, ...leader }],
    ['S2', { ...freshReplica({}), ...follower }],
  ]);
  const message: PrepareSlots = { type: 'prepare', n: ballot, fromSlot: 1, ...(toSlot !== undefined && { toSlot }) };
  return ['S2', 'S1'].flatMap((node) => multiPaxosConvergence.describeLag(node, 'S1', states, [sent(message)]) ?? []);
}

test('a follower must execute what the leader has, and what it knows to be chosen', () => {
  expect(lags({ lastApplied: 5 }, { lastApplied: 3 })).toEqual([
    'S2 has executed only 3 slots, while the leader S1 has executed 5; S2 has not learned the value chosen in slot 4',
  ]);
  expect(lags({}, { chosen: { 1: noop } })).toEqual(['S2 knows the value chosen in slot 1, but has not executed it']);
});

test('a leader must catch up with a follower only within the slots that it has prepared', () => {
  expect(lags({ lastApplied: 10 }, { lastApplied: 12 })).toEqual([
    expect.stringMatching(/^the leader S1 has executed only 10/),
  ]);
  expect(lags({ lastApplied: 9 }, { lastApplied: 12 }, 10)).toHaveLength(1);
  expect(lags({ lastApplied: 10 }, { lastApplied: 12 }, 10)).toEqual([]);
});

test('a leader must execute the slots in which it has proposed under its current ballot', () => {
  const states = new Map([['S1', { ...freshReplica({}), ballot, lastApplied: 2 }]]);
  const lagAfter = (n: Ballot, slot: Slot): string | undefined =>
    multiPaxosConvergence.describeLag('S1', 'S1', states, [sent({ type: 'accept', n, slot, v: noop })]);
  expect(lagAfter(ballot, 4)).toMatch(/proposed a value in slot 4, .* for slot 3$/);
  expect(lagAfter(ballot, 2)).toBeUndefined();
  expect(lagAfter(roundOf(1), 4)).toBeUndefined();
});
