// The parts of hand-written traces for `measure`. S1 leads, stops receiving messages and crashes, and S2 takes over.

import { noop } from '#harness/suite';
import type { LabEvent, Plain, RunTrace, Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';
import {
  accept,
  append,
  command,
  durableFieldsOf,
  entry,
  n1,
  n2,
  sentReply,
  sentRequest,
  success,
  type Fields,
} from './calls.ts';

export const clientRequest = (entry: number, at: number): LabEvent => ({
  kind: 'asked',
  at,
  node: 'S1',
  entry,
  commands: 1,
});

export const clientReply = (entry: number, at: number, ok = true): LabEvent => ({
  kind: 'answered',
  at,
  node: 'S1',
  entry,
  ok,
});

/** Sets the time of these events. */
export const at = (ms: number, ...events: readonly LabEvent[]): readonly LabEvent[] =>
  events.map((event) => ({ ...event, at: ms }));

const elected = (node: string): LabEvent => ({ kind: 'elected', at: 0, node });
export const deafened: LabEvent = { kind: 'deafened', at: 0, node: 'S1' };
export const crashed: LabEvent = { kind: 'crashed', at: 0, node: 'S1' };

/** A trace of three servers. Each entry has `batch` commands, and each message takes `delayMs`. */
export function traceOf(stack: Stack, events: readonly LabEvent[], batch = 1, delayMs = 8): RunTrace {
  const spec = {
    stack,
    n: 3,
    workload: { entries: 2, everyMs: 50 },
    faults: { loss: 0, uncommitted: 2 },
    tuning: { batch, patience: 1, delayMs, writeMs: 2 },
    seed: 1,
  };
  return {
    spec,
    servers: ['S1', 'S2', 'S3'],
    roundTripMs: 2 * delayMs,
    durableFields: durableFieldsOf(stack),
    events: events.map((event) => (event.kind === 'asked' ? { ...event, commands: batch } : event)),
  };
}

/** Returns a request to each of the two peers, each followed by its reply. */
export const exchangesWithPeers = (buildRequest: (to: string) => Sent, reply: Fields): readonly Sent[] =>
  ['S2', 'S3'].flatMap((to) => [buildRequest(to), sentReply(buildRequest(to), reply)]);

/** Moves a client's request or reply to the new leader. */
export const atS2 = (event: LabEvent): LabEvent => ('node' in event ? { ...event, node: 'S2' } : event);

/** The candidate is elected by `voters`. Its log has only entries from term 1. */
export function winsElection(
  candidateId: string,
  term: number,
  lastLogIndex: number,
  voters = ['S3'],
): readonly LabEvent[] {
  const message = { type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm: Math.min(1, lastLogIndex) };
  const requests = voters.map((voter) => sentRequest(candidateId, voter, message));
  return [...requests, ...requests.map((one) => sentReply(one, { term, voteGranted: true })), elected(candidateId)];
}

/** `from` is elected with S3's promise, which reports the votes in `accepted`. */
export function winsBallot(
  from: string,
  n: Plain,
  fromSlot: number,
  accepted: readonly Plain[] = [],
): readonly LabEvent[] {
  const request = sentRequest(from, 'S3', { type: 'prepare', n, fromSlot });
  return [request, sentReply(request, { type: 'promise', n, accepted }), elected(from)];
}

/** Returns an AppendEntries or accept request, followed by its positive reply. */
export function acknowledged(request: Sent): readonly Sent[] {
  const { type, term, n, slot } = request.message as Fields;
  return [request, sentReply(request, type === 'accept' ? { type: 'accepted', n, slot } : { term, success: true })];
}

/** S2 commits a client's entry in 20 ms, with these requests. */
export const commitAtS2 = (number: number, ms: number, requests: readonly Sent[]): readonly LabEvent[] => [
  atS2(clientRequest(number, ms)),
  ...at(ms, ...requests.flatMap(acknowledged)),
  atS2(clientReply(number, ms + 20)),
];

// Raft

const firstNoop = exchangesWithPeers((to) => append(1, 0, [{ term: 1, command: noop }], to), success);
export const raftStartup = at(1, ...winsElection('S1', 1, 0), ...firstNoop);

/** S1 commits a client's entry in 16 ms, on both peers. */
export const oneEntry = [
  clientRequest(1, 100),
  ...at(100, ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1)], to), success)),
  clientReply(1, 116),
];

export const heartbeatRound = at(150, ...exchangesWithPeers((to) => append(1, 2, [], to), success));

/**
 * Returns the leader change that ends a Raft trace. As in real traces, entries are numbered without gaps, because
 * solutions may rely on that.
 */
export const raftEnding = (nextEntry: number, lastIndex = nextEntry): readonly LabEvent[] => [
  ...at(900, deafened),
  ...at(950, crashed),
  ...at(990, ...winsElection('S2', 2, lastIndex)),
  ...commitAtS2(nextEntry, 1000, [append(2, lastIndex, [entry(2, nextEntry)])]),
];

/** S1 has the acknowledgements of entry 2 when it stops receiving messages, but replies only afterwards. */
export const lateReplyTrace = traceOf('raft', [
  ...raftStartup,
  ...oneEntry,
  clientRequest(2, 880),
  ...at(880, ...acknowledged(append(1, 2, [entry(1, 2)]))),
  ...at(900, deafened),
  clientReply(2, 902),
  ...raftEnding(3).slice(1),
]);

/** S1 stops receiving messages, appends entries 2 and 3, and crashes before it can commit them. */
export const raftUntilCrash = [
  ...at(200, deafened),
  clientRequest(2, 200),
  clientRequest(3, 200),
  ...at(201, append(1, 2, [entry(1, 2)]), append(1, 2, [entry(1, 2), entry(1, 3)])),
  ...at(300, crashed),
];

export const raftElection = at(450, ...winsElection('S2', 2, 4));

/** The new leader S2 sends S3 the two uncommitted entries and a no-op of `term`. */
export const raftCatchUpIn = (term: number): readonly LabEvent[] =>
  at(460, ...acknowledged(append(term, 2, [entry(1, 2), entry(1, 3), { term, command: noop }])));

export const raftNewEntryIn = (term: number, number = 4): readonly LabEvent[] =>
  commitAtS2(number, 480, [append(term, 5, [entry(term, number)], 'S3', term)]);

export const [raftCatchUp, raftNewEntry] = [raftCatchUpIn(2), raftNewEntryIn(2)];
export const raftAfterChange = at(510, ...acknowledged(append(2, 5, [entry(2, 4)], 'S3', 2)));

/** A Raft trace in which these events follow S1's crash. */
export const raftChangeTrace = (...events: readonly (readonly LabEvent[])[]): RunTrace =>
  traceOf('raft', [...raftStartup, ...oneEntry, ...raftUntilCrash, ...events.flat()]);

/** A larger cluster and backlog than in the other traces, so that a formula in either gives a different number. */
export function largeBacklogTrace(): RunTrace {
  const backlog = [2, 3, 4, 5, 6, 7, 8];
  const entries = backlog.map((number) => entry(1, number));
  const trace = traceOf('raft', [
    ...at(1, ...winsElection('S1', 1, 0, ['S2', 'S3']), ...firstNoop),
    ...oneEntry,
    ...at(150, ...['S4', 'S5'].map((to) => append(1, 0, [{ term: 1, command: noop }, entry(1, 1)], to))),
    ...at(200, deafened),
    ...backlog.map((number) => clientRequest(number, 200)),
    ...at(201, append(1, 2, entries)),
    ...at(300, crashed),
    ...at(450, ...winsElection('S2', 2, 9, ['S3', 'S4'])),
    ...commitAtS2(
      9,
      480,
      ['S3', 'S4', 'S5'].map((to) => append(2, 2, [...entries, entry(2, 9)], to)),
    ),
  ]);
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
  return {
    ...trace,
    servers,
    spec: { ...trace.spec, n: servers.length, faults: { loss: 0, uncommitted: backlog.length } },
  };
}

// Multi-Paxos

export const paxosStartup = at(1, ...winsBallot('S1', n1, 1));

/** S1 commits slot 1, stops receiving messages, proposes slots 2 and 3, and crashes before it can commit them. */
export const paxosUntilCrash = [
  ...paxosStartup,
  clientRequest(1, 100),
  ...at(100, ...exchangesWithPeers((to) => accept(n1, 1, command(1), to, 'S1'), { type: 'accepted', n: n1, slot: 1 })),
  clientReply(1, 116),
  ...at(200, deafened),
  clientRequest(2, 200),
  clientRequest(3, 200),
  ...at(
    201,
    accept(n1, 2, command(2), 'S2', 'S1'),
    accept(n1, 3, command(3), 'S2', 'S1'),
    accept(n1, 3, command(3), 'S3', 'S1'),
  ),
  ...at(300, crashed),
];

export const paxosElection = at(450, ...winsBallot('S2', n2, 2, [{ slot: 3, n: n1, v: command(3) }]));
export const votesOfS3 = [{ slot: 1, n: n1, v: command(1) }];

/** The new leader S2 gets the old leader's commands for slots 2 and 3 accepted under its own ballot. */
export const reproposals = at(
  460,
  accept(n2, 2, command(2)),
  sentReply(accept(n2, 2, command(2)), { type: 'accepted', n: n2, slot: 2 }),
  accept(n2, 3, command(3)),
  sentReply(accept(n2, 3, command(3)), { type: 'accepted', n: n2, slot: 3 }),
);

export const newSlotUnder = (n: Plain): readonly LabEvent[] => commitAtS2(4, 480, [accept(n, 4, command(4))]);
export const paxosNewEntry = newSlotUnder(n2);

/** S3 asks `leader` for the chosen values, and gets `v` for slot 1. */
export function learnsSlot1(leader: string, n: Plain, v: Plain): readonly Sent[] {
  const request = sentRequest('S3', leader, { type: 'catchUp', n, fromSlot: 1 });
  return [request, sentReply(request, { type: 'known', n, values: [{ slot: 1, v }] })];
}

/** A Multi-Paxos trace in which these events follow S1's crash. */
export const paxosChangeTrace = (...events: readonly (readonly LabEvent[])[]): RunTrace =>
  traceOf('multi-paxos', [...paxosUntilCrash, ...events.flat()]);
