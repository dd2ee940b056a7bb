import { comparisonRules, entriesRow, sample, table, tagged, test } from '#harness/suite';
import type { LabEvent, Plain, RunTrace, Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';
import { classifierTarget } from './fuzz.ts';
import {
  attemptRow,
  changeMetrics,
  command,
  kindRow,
  metricsRow,
  noop,
  sentReply,
  sentRequest,
  steadyMetrics,
  type Fields,
} from './rows.ts';

// Messages.

const vote = (term: number, overrides: Fields = {}): Sent =>
  sentRequest('S2', 'S3', {
    type: 'RequestVote',
    term,
    candidateId: 'S2',
    lastLogIndex: 4,
    lastLogTerm: 1,
    ...overrides,
  });
/** S1 leads term 1, and S2 the later terms. */
function append(
  term: number,
  prevLogIndex: number,
  entries: readonly Plain[],
  to?: string,
  prevLogTerm = Math.min(1, prevLogIndex),
): Sent {
  const [leaderId, follower] = term === 1 ? ['S1', 'S2'] : ['S2', 'S3'];
  const message = { type: 'AppendEntries', term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
  return sentRequest(leaderId, to ?? follower, message, 100 + 50 * entries.length);
}
const entry = (term: number, number: number): Plain => ({ term, command: command(number) });
const snapshot = sentRequest('S1', 'S2', {
  type: 'InstallSnapshot',
  term: 1,
  leaderId: 'S1',
  lastIncludedIndex: 5,
  lastIncludedTerm: 1,
  data: { values: {} },
});
const success = { term: 1, success: true };

const ballot = (round: number, id: string): Plain => ({ round, id });
const [n1, n2] = [ballot(1, 'S1'), ballot(2, 'S2')];
const prepare = (n: Plain, to = 'S3', overrides: Fields = {}): Sent =>
  sentRequest('S2', to, { type: 'prepare', n, fromSlot: 3, ...overrides });
const accept = (n: Plain, slot: number, v: Plain, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'accept', n, slot, v }, 150);
const decide = (n: Plain, overrides: Fields, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'decide', n, ...overrides }, 60);
const heartbeat = (n: Plain, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'heartbeat', n, knownUpTo: 1 }, 50);
const catchUp = sentRequest('S3', 'S2', { type: 'catchUp', n: n2, fromSlot: 2 });

// Classifying messages.

test('classifies Raft messages by their purpose', async () => {
  await table({
    rule: comparisonRules.reading,
    rows: [
      kindRow('raft', 'a RequestVote', vote(2), 'election', 'A vote request is part of an election.'),
      kindRow(
        'raft',
        'a reply that grants a vote',
        sentReply(vote(2), { term: 2, voteGranted: true }),
        'election',
        'A reply to a vote request is part of an election.',
      ),
      kindRow(
        'raft',
        'a reply that rejects a vote request',
        sentReply(vote(2), { term: 3, voteGranted: false }),
        'election',
        'A reply to a vote request is part of an election.',
      ),
      kindRow(
        'raft',
        'AppendEntries with an entry',
        append(1, 3, [entry(1, 4)]),
        'replication',
        'A message that carries an entry counts as replication.',
      ),
      kindRow(
        'raft',
        'AppendEntries with three entries',
        append(1, 3, [entry(1, 4), entry(1, 5), entry(1, 6)]),
        'replication',
        'A message that carries entries counts as replication.',
      ),
      kindRow(
        'raft',
        'AppendEntries with a no-op',
        append(2, 3, [{ term: 2, command: noop }]),
        'replication',
        'A no-op is an entry like any other.',
      ),
      kindRow(
        'raft',
        'AppendEntries without entries',
        append(1, 3, []),
        'heartbeat',
        "An AppendEntries without entries is Raft's heartbeat.",
      ),
      kindRow(
        'raft',
        'the reply to an AppendEntries with an entry',
        sentReply(append(1, 3, [entry(1, 4)]), success),
        'replication',
        'A reply has the kind of its request, and this request carried an entry.',
      ),
      kindRow(
        'raft',
        'the reply to an AppendEntries without entries',
        sentReply(append(1, 3, []), success),
        'heartbeat',
        'A reply has the kind of its request, and this request was a heartbeat.',
      ),
      kindRow(
        'raft',
        'a rejection of an AppendEntries with entries',
        sentReply(append(1, 3, [entry(1, 4)]), { term: 1, success: false, conflictIndex: 2 }),
        'replication',
        'A rejection also has the kind of its request, and this request carried entries.',
      ),
      kindRow(
        'raft',
        'a snapshot',
        snapshot,
        'replication',
        'A snapshot replaces entries, so it counts as replication.',
      ),
      kindRow(
        'raft',
        'the reply to an InstallSnapshot',
        sentReply(snapshot, { term: 1 }),
        'replication',
        'A reply has the kind of its request, and this request carried a snapshot.',
      ),
    ],
  });
  await sample(classifierTarget(['kind'], ['raft']), 15);
});

test('classifies Multi-Paxos messages by their purpose', async () => {
  await table({
    rule: comparisonRules.reading,
    rows: [
      kindRow('multiPaxos', 'a prepare', prepare(n2), 'election', 'A prepare is part of an election.'),
      kindRow(
        'multiPaxos',
        'a promise',
        sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [] }),
        'election',
        'A reply to a prepare is part of an election.',
      ),
      kindRow(
        'multiPaxos',
        'a promise with accepted values',
        sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [{ slot: 3, n: n1, v: command(3) }] }),
        'election',
        'A reply to a prepare is part of an election, even if it carries values.',
      ),
      kindRow(
        'multiPaxos',
        'a nack in reply to a prepare',
        sentReply(prepare(n1), { type: 'nack', n: n1, promised: n2 }),
        'election',
        'A reply to a prepare is part of an election.',
      ),
      kindRow(
        'multiPaxos',
        'an accept request',
        accept(n2, 3, command(3)),
        'replication',
        'A message that carries an entry counts as replication.',
      ),
      kindRow(
        'multiPaxos',
        'an accept request for a no-op',
        accept(n2, 3, noop),
        'replication',
        'A no-op is an entry like any other.',
      ),
      kindRow(
        'multiPaxos',
        'accepted',
        sentReply(accept(n2, 3, command(3)), { type: 'accepted', n: n2, slot: 3 }),
        'replication',
        'A reply has the kind of its request, and this request carried an entry.',
      ),
      kindRow(
        'multiPaxos',
        'a nack in reply to an accept request',
        sentReply(accept(n1, 3, command(3)), { type: 'nack', n: n1, promised: n2 }),
        'replication',
        'A nack has the kind of its request, and this request carried an entry.',
      ),
      kindRow(
        'multiPaxos',
        'a decide message for one slot',
        decide(n2, { slot: 3, v: command(3) }),
        'replication',
        'A message that carries an entry counts as replication.',
      ),
      kindRow(
        'multiPaxos',
        'a decide message with chosenUpTo',
        decide(n2, { chosenUpTo: 3 }),
        'heartbeat',
        "This message carries no entry. Like Raft's leaderCommit, it only announces which slots are chosen.",
      ),
      kindRow('multiPaxos', 'a heartbeat', heartbeat(n2), 'heartbeat', 'A heartbeat carries no entries.'),
      kindRow(
        'multiPaxos',
        'a nack in reply to a heartbeat',
        sentReply(heartbeat(n1), { type: 'nack', n: n1, promised: n2 }),
        'heartbeat',
        'A reply to a heartbeat counts as a heartbeat.',
      ),
      kindRow(
        'multiPaxos',
        'a catchUp request',
        catchUp,
        'replication',
        'A request for missing entries counts as replication.',
      ),
      kindRow(
        'multiPaxos',
        'the reply to a catchUp request',
        sentReply(catchUp, { type: 'known', n: n2, values: [{ slot: 2, v: command(2) }] }),
        'replication',
        'A reply to a request for missing entries counts as replication.',
      ),
    ],
  });
  await sample(classifierTarget(['kind'], ['multi-paxos']), 15);
});

test('extracts entries and election attempts from messages', async () => {
  await table({
    rule: comparisonRules.reading,
    rows: [
      entriesRow({
        name: 'AppendEntries with two entries',
        call: 'raft.entriesIn',
        sent: append(3, 7, [entry(1, 8), entry(2, 9)]),
        entries: [
          { at: 8, stamp: 1, command: command(8) },
          { at: 9, stamp: 2, command: command(9) },
        ],
        because:
          'The first entry has index prevLogIndex + 1. Each entry has its own term, which may differ from the ' +
          "leader's.",
      }),
      entriesRow({
        name: 'AppendEntries without entries',
        call: 'raft.entriesIn',
        sent: append(3, 7, []),
        entries: [],
        because: 'This message carries no entries.',
      }),
      entriesRow({
        name: 'the reply to an AppendEntries with an entry',
        call: 'raft.entriesIn',
        sent: sentReply(append(1, 3, [entry(1, 4)]), success),
        entries: [],
        because: 'The request carries the entry; the reply does not.',
      }),
      entriesRow({
        name: 'a RequestVote',
        call: 'raft.entriesIn',
        sent: vote(2),
        entries: [],
        because: "Raft's election messages carry no entries.",
      }),
      entriesRow({
        name: 'a snapshot',
        call: 'raft.entriesIn',
        sent: snapshot,
        entries: [],
        because: "A snapshot isn't an entry.",
      }),
      entriesRow({
        name: 'an accept request',
        call: 'multiPaxos.entriesIn',
        sent: accept(n2, 3, command(3)),
        entries: [{ at: 3, stamp: n2, command: command(3) }],
        because: 'An accept carries one value, stamped with its ballot.',
      }),
      entriesRow({
        name: 'accepted',
        call: 'multiPaxos.entriesIn',
        sent: sentReply(accept(n2, 3, command(3)), { type: 'accepted', n: n2, slot: 3 }),
        entries: [],
        because: 'The request carries the entry; the reply does not.',
      }),
      entriesRow({
        name: 'a promise with two values',
        call: 'multiPaxos.entriesIn',
        sent: sentReply(prepare(n2), {
          type: 'promise',
          n: n2,
          accepted: [
            { slot: 3, n: n1, v: command(3) },
            { slot: 5, n: n1, v: noop },
          ],
        }),
        entries: [
          { at: 3, stamp: n1, command: command(3) },
          { at: 5, stamp: n1, command: noop },
        ],
        because: 'A promise carries the accepted values, each stamped with the ballot under which it was accepted.',
      }),
      entriesRow({
        name: 'a promise that reports no values',
        call: 'multiPaxos.entriesIn',
        sent: sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [] }),
        entries: [],
        because: 'This message carries no entries.',
      }),
      entriesRow({
        name: 'a decide message for one slot',
        call: 'multiPaxos.entriesIn',
        sent: decide(n2, { slot: 3, v: command(3) }),
        entries: [{ at: 3, stamp: n2, command: command(3) }],
        because: "A decision for a slot carries that slot's value.",
      }),
      entriesRow({
        name: 'a decide message with chosenUpTo',
        call: 'multiPaxos.entriesIn',
        sent: decide(n2, { chosenUpTo: 3 }),
        entries: [],
        because: 'This message carries no entries.',
      }),
      entriesRow({
        name: 'the reply to a catchUp request',
        call: 'multiPaxos.entriesIn',
        sent: sentReply(catchUp, { type: 'known', n: n2, values: [{ slot: 2, v: command(2) }] }),
        entries: [{ at: 2, stamp: null, command: command(2) }],
        because: 'This reply carries a value without a ballot, so its stamp is null.',
      }),
      entriesRow({
        name: 'a nack in reply to a prepare',
        call: 'multiPaxos.entriesIn',
        sent: sentReply(prepare(n1), { type: 'nack', n: n1, promised: n2 }),
        entries: [],
        because: 'This message carries no entries.',
      }),
      attemptRow('raft', 'a RequestVote for term 4', vote(4), 4, 'This vote request is an attempt to lead term 4.'),
      attemptRow(
        'raft',
        'the reply to a RequestVote',
        sentReply(vote(4), { term: 4, voteGranted: true }),
        undefined,
        'A reply is not an election attempt.',
      ),
      attemptRow(
        'raft',
        'a pre-vote request',
        vote(4, { preVote: true }),
        undefined,
        'A pre-vote is not an election attempt. It only asks whether a vote would be granted.',
      ),
      attemptRow(
        'raft',
        'an AppendEntries from the leader',
        append(4, 3, []),
        undefined,
        'This message asks for no vote, so it is not an election attempt.',
      ),
      attemptRow(
        'multiPaxos',
        'a prepare for ballot 2',
        prepare(n2),
        n2,
        'This prepare is an attempt to lead with ballot 2.',
      ),
      attemptRow(
        'multiPaxos',
        'a promise in reply to a prepare',
        sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [] }),
        undefined,
        'A reply is not an election attempt.',
      ),
      attemptRow(
        'multiPaxos',
        'an accept request from the leader',
        accept(n2, 3, noop),
        undefined,
        'An accept is not an election attempt: its sender is already the leader.',
      ),
    ],
  });
  await sample(classifierTarget(['entries', 'attempt']), 70);
});

// Measuring a run.

const perCommandMetrics = steadyMetrics.filter((name) => name.endsWith('PerCommand'));

const clientRequest = (entry: number, at: number, commands = 1): LabEvent => ({
  kind: 'asked',
  at,
  node: 'S1',
  entry,
  commands,
});
const clientReply = (entry: number, at: number, ok = true): LabEvent => ({
  kind: 'answered',
  at,
  node: 'S1',
  entry,
  ok,
});
const at = (ms: number, ...events: readonly LabEvent[]): readonly LabEvent[] =>
  events.map((event) => ({ ...event, at: ms }));
const elected = (node: string): LabEvent => ({ kind: 'elected', at: 0, node });
const deafened: LabEvent = { kind: 'deafened', at: 0, node: 'S1' };
const crashed: LabEvent = { kind: 'crashed', at: 0, node: 'S1' };

function traceOf(stack: Stack, events: readonly LabEvent[], batch = 1, delayMs = 8): RunTrace {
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
    durableFields: ['currentTerm', 'votedFor', 'log'],
    events,
  };
}

/** Returns a request to each of the two peers, each followed by its reply. */
const exchangesWithPeers = (buildRequest: (to: string) => Sent, reply: Fields): readonly Sent[] =>
  ['S2', 'S3'].flatMap((to) => [buildRequest(to), sentReply(buildRequest(to), reply)]);

/** Moves a client's request or reply to the new leader. */
const atS2 = (event: LabEvent): LabEvent => ('node' in event ? { ...event, node: 'S2' } : event);

/** The candidate's log has only entries from term 1. */
function winsElection(candidateId: string, term: number, lastLogIndex: number, voters = ['S3']): readonly LabEvent[] {
  const message = { type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm: Math.min(1, lastLogIndex) };
  const requests = voters.map((voter) => sentRequest(candidateId, voter, message));
  return [...requests, ...requests.map((one) => sentReply(one, { term, voteGranted: true })), elected(candidateId)];
}

function winsBallot(from: string, n: Plain, fromSlot: number, accepted: readonly Plain[] = []): readonly LabEvent[] {
  const request = sentRequest(from, 'S3', { type: 'prepare', n, fromSlot });
  return [request, sentReply(request, { type: 'promise', n, accepted }), elected(from)];
}

/** Returns an AppendEntries or accept request, followed by its positive reply. */
function acknowledged(request: Sent): readonly Sent[] {
  const { type, term, n, slot } = request.message as Fields;
  return [request, sentReply(request, type === 'accept' ? { type: 'accepted', n, slot } : { term, success: true })];
}

/** S2 commits a client's entry in 20 ms, with these requests. */
const commitAtS2 = (number: number, ms: number, requests: readonly Sent[], batch = 1): readonly LabEvent[] => [
  atS2(clientRequest(number, ms, batch)),
  ...at(ms, ...requests.flatMap(acknowledged)),
  atS2(clientReply(number, ms + 20)),
];

const firstNoop = exchangesWithPeers((to) => append(1, 0, [{ term: 1, command: noop }], to), success);
const raftStartup = at(1, ...winsElection('S1', 1, 0), ...firstNoop);
const paxosStartup = at(1, ...winsBallot('S1', n1, 1));
/**
 * Returns the leader change that ends a Raft trace. As in real traces, entries are numbered without gaps and each has
 * `batch` commands, because solutions may rely on that.
 */
const raftEnding = (nextEntry: number, batch = 1, lastIndex = nextEntry): readonly LabEvent[] => [
  ...at(900, deafened),
  ...at(950, crashed),
  ...at(990, ...winsElection('S2', 2, lastIndex)),
  ...commitAtS2(nextEntry, 1000, [append(2, lastIndex, [entry(2, nextEntry)])], batch),
];

const oneEntry = [
  clientRequest(1, 100),
  ...at(100, ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1)], to), success)),
  clientReply(1, 116),
];
const heartbeatRound = at(150, ...exchangesWithPeers((to) => append(1, 2, [], to), success));

/** S1 has the acknowledgements of entry 2 when it stops receiving messages, but replies only afterwards. */
const lateReplyTrace = traceOf('raft', [
  ...raftStartup,
  ...oneEntry,
  clientRequest(2, 880),
  ...at(880, ...acknowledged(append(1, 2, [entry(1, 2)]))),
  ...at(900, deafened),
  clientReply(2, 902),
  ...raftEnding(3).slice(1),
]);

test('measures the cost of replication in the steady phase', async () => {
  await table({
    rule: comparisonRules.steady,
    rows: [
      metricsRow({
        name: 'one entry',
        trace: traceOf('raft', [...raftStartup, ...oneEntry, ...raftEnding(2)]),
        metrics: steadyMetrics,
        because: 'The steady metrics cover the requests and replies of the steady phase, and its commits.',
      }),
      metricsRow({
        name: 'one entry, and heartbeats',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...heartbeatRound,
          ...at(200, ...heartbeatRound),
          ...raftEnding(2),
        ]),
        metrics: steadyMetrics,
        because: 'Heartbeats and their replies are counted separately from replication.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'an entry that is sent again',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...at(150, append(1, 1, [entry(1, 1)], 'S3'), sentReply(append(1, 1, [entry(1, 1)], 'S3'), success)),
          ...raftEnding(2),
        ]),
        metrics: steadyMetrics,
        because: 'Count a message again each time it is sent.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'one entry with four commands',
        trace: traceOf(
          'raft',
          [
            ...raftStartup,
            clientRequest(1, 100, 4),
            ...at(101, ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1)], to), success)),
            clientReply(1, 120),
            ...raftEnding(2, 4),
          ],
          4,
        ),
        metrics: steadyMetrics,
        because: 'The cost of an entry with four commands is divided equally among the commands.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'two entries with three commands each',
        trace: traceOf(
          'raft',
          [
            ...raftStartup,
            clientRequest(1, 100, 3),
            ...oneEntry.slice(1),
            clientRequest(2, 200, 3),
            ...at(200, ...exchangesWithPeers((to) => append(1, 2, [entry(1, 2)], to), success)),
            clientReply(2, 248),
            ...raftEnding(3, 3),
          ],
          3,
        ),
        metrics: steadyMetrics,
        because: 'Round trips are counted per entry, however many commands it has.',
        explains: ['steady.roundTripsToCommit'],
      }),
      metricsRow({
        name: 'one entry, and a failed pre-vote',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...at(
            150,
            vote(2, { preVote: true, lastLogIndex: 2 }),
            sentReply(vote(2, { preVote: true, lastLogIndex: 2 }), { term: 1, voteGranted: false }),
          ),
          ...raftEnding(2),
        ]),
        metrics: steadyMetrics,
        because: 'A request for a vote is neither replication nor a heartbeat, and neither is its reply.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'a client request that is rejected',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          clientRequest(2, 200),
          clientReply(2, 201, false),
          ...raftEnding(3, 1, 2),
        ]),
        metrics: steadyMetrics,
        because: 'Divide the number of messages by the number of committed commands. Ignore uncommitted commands.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'a client request that gets no reply',
        trace: traceOf('raft', [
          ...raftStartup,
          clientRequest(1, 90),
          ...at(90, append(1, 1, [entry(1, 1)]), append(1, 1, [entry(1, 1)], 'S3')),
          clientRequest(2, 100),
          ...at(100, ...exchangesWithPeers((to) => append(1, 2, [entry(1, 2)], to), success)),
          clientReply(2, 132),
          ...raftEnding(3),
        ]),
        metrics: steadyMetrics,
        because: 'The messages for both entries count, but only the second command counts as committed.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'messages before the first request',
        trace: traceOf('raft', [
          ...raftStartup,
          ...at(50, ...exchangesWithPeers((to) => append(1, 1, [], to), success)),
          ...oneEntry,
          ...raftEnding(2),
        ]),
        metrics: steadyMetrics,
        because: 'The steady phase starts at the first client request.',
      }),
      tagged(
        'shared-message',
        metricsRow({
          name: 'one AppendEntries carries three entries',
          trace: traceOf('raft', [
            ...raftStartup,
            ...[1, 2, 3].map((number) => clientRequest(number, 100)),
            ...at(
              100,
              ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1), entry(1, 2), entry(1, 3)], to), success),
            ),
            ...[1, 2, 3].map((number) => clientReply(number, 116)),
            ...raftEnding(4),
          ]),
          metrics: steadyMetrics,
          because: 'A message counts once, however many entries it carries.',
          explains: perCommandMetrics,
        }),
      ),
      metricsRow({
        name: 'messages in the same millisecond as the start and the end of the phase',
        trace: traceOf('raft', [
          ...raftStartup,
          ...at(100, append(1, 1, [])),
          ...oneEntry,
          ...at(900, append(1, 2, []), append(1, 2, [], 'S3'), deafened, append(1, 2, [])),
          ...raftEnding(2).slice(1),
        ]),
        metrics: steadyMetrics,
        because:
          "An event's position in the trace determines its phase, because several events can share a millisecond.",
      }),
      metricsRow({
        name: 'Multi-Paxos, with both kinds of decide message and a heartbeat',
        trace: traceOf('multi-paxos', [
          ...paxosStartup,
          clientRequest(1, 100),
          ...at(
            100,
            ...exchangesWithPeers((to) => accept(n1, 1, command(1), to, 'S1'), { type: 'accepted', n: n1, slot: 1 }),
          ),
          clientReply(1, 124),
          ...at(
            130,
            decide(n1, { slot: 1, v: command(1) }, 'S2', 'S1'),
            decide(n1, { chosenUpTo: 1 }, 'S3', 'S1'),
            heartbeat(n1, 'S2', 'S1'),
            heartbeat(n1, 'S3', 'S1'),
          ),
          ...at(140, deafened),
          ...at(150, crashed),
          ...at(155, ...winsBallot('S2', n2, 2)),
          ...commitAtS2(2, 160, [accept(n2, 2, command(2))]),
        ]),
        metrics: steadyMetrics,
        because:
          'A decide message for one slot carries an entry. A decide message with chosenUpTo does not, and ' +
          'neither does a heartbeat.',
        explains: perCommandMetrics,
      }),
      metricsRow({
        name: 'a faster network',
        trace: traceOf('raft', [...raftStartup, ...oneEntry, ...raftEnding(2)], 1, 5),
        metrics: steadyMetrics,
        because: 'A round trip takes trace.roundTripMs, which depends on the network.',
        explains: ['steady.roundTripsToCommit'],
      }),
      metricsRow({
        name: 'a commit that is confirmed after the steady phase',
        trace: lateReplyTrace,
        metrics: steadyMetrics,
        because: 'Only a commit that is confirmed within the steady phase counts for it.',
      }),
    ],
  });
});

/** S1 stops receiving messages, appends entries 2 and 3, and crashes before it can commit them. */
const raftUntilCrash = [
  ...at(200, deafened),
  clientRequest(2, 200),
  clientRequest(3, 200),
  ...at(201, append(1, 2, [entry(1, 2)]), append(1, 2, [entry(1, 2), entry(1, 3)])),
  ...at(300, crashed),
];
const raftElection = at(450, ...winsElection('S2', 2, 4));
const catchUpIn = (term: number): readonly LabEvent[] =>
  at(460, ...acknowledged(append(term, 2, [entry(1, 2), entry(1, 3), { term, command: noop }])));
const newEntryIn = (term: number, number = 4): readonly LabEvent[] =>
  commitAtS2(number, 480, [append(term, 5, [entry(term, number)], 'S3', term)]);
const [catchUpMessages, raftNewEntry] = [catchUpIn(2), newEntryIn(2)];
const afterChange = at(510, ...acknowledged(append(2, 5, [entry(2, 4)], 'S3', 2)));

const raftChangeTrace = (...events: readonly (readonly LabEvent[])[]): RunTrace =>
  traceOf('raft', [...raftStartup, ...oneEntry, ...raftUntilCrash, ...events.flat()]);

/** S1 commits slot 1, stops receiving messages, proposes slots 2 and 3, and crashes before it can commit them. */
const paxosUntilCrash = [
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
const paxosElection = at(450, ...winsBallot('S2', n2, 2, [{ slot: 3, n: n1, v: command(3) }]));
const votesOfS3 = [{ slot: 1, n: n1, v: command(1) }];
const n3 = ballot(3, 'S2');
const reproposals = at(
  460,
  accept(n2, 2, command(2)),
  sentReply(accept(n2, 2, command(2)), { type: 'accepted', n: n2, slot: 2 }),
  accept(n2, 3, command(3)),
  sentReply(accept(n2, 3, command(3)), { type: 'accepted', n: n2, slot: 3 }),
);
const newSlotUnder = (n: Plain): readonly LabEvent[] => commitAtS2(4, 480, [accept(n, 4, command(4))]);
const paxosNewEntry = newSlotUnder(n2);

function learnsSlot1(leader: string, n: Plain, v: Plain): readonly Sent[] {
  const request = sentRequest('S3', leader, { type: 'catchUp', n, fromSlot: 1 });
  return [request, sentReply(request, { type: 'known', n, values: [{ slot: 1, v }] })];
}

const paxosChangeTrace = (...events: readonly (readonly LabEvent[])[]): RunTrace =>
  traceOf('multi-paxos', [...paxosUntilCrash, ...events.flat()]);

/** A larger cluster and backlog than in the other traces, so that a formula in either gives a different number. */
function largeBacklogTrace(): RunTrace {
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

test('measures a leader change until the first new entry is committed', async () => {
  await table({
    rule: comparisonRules.change,
    rows: [
      metricsRow({
        name: 'Raft, an election and a new entry',
        trace: raftChangeTrace(raftElection, catchUpMessages, raftNewEntry, afterChange),
        metrics: changeMetrics,
        because:
          'The leader change lasts from the crash until the client gets its reply for entry 4. Later events ' +
          "don't count.",
        explains: ['change.messages', 'change.entriesCarried', 'change.msToNewCommit'],
      }),
      metricsRow({
        name: 'Raft, with a message in the same millisecond as the end of the leader change',
        trace: raftChangeTrace(raftElection, catchUpMessages, raftNewEntry, at(500, ...afterChange.slice(0, 1))),
        metrics: changeMetrics,
        because:
          'An event that comes after the reply for entry 4 is not part of the leader change, even with the same ' +
          'timestamp.',
      }),
      metricsRow({
        name: 'Raft, with heartbeats in between',
        trace: raftChangeTrace(
          raftElection,
          at(455, ...acknowledged(append(2, 2, []))),
          catchUpMessages,
          raftNewEntry,
          afterChange,
        ),
        metrics: changeMetrics,
        because: "Heartbeats don't count towards change.messages, in either stack.",
        explains: ['change.messages'],
      }),
      metricsRow({
        name: 'Raft, with failed elections before the successful one',
        trace: raftChangeTrace(
          at(
            440,
            vote(2),
            sentRequest('S3', 'S2', {
              type: 'RequestVote',
              term: 2,
              candidateId: 'S3',
              lastLogIndex: 2,
              lastLogTerm: 1,
            }),
            vote(3),
          ),
          at(450, vote(4), ...winsElection('S2', 4, 4)),
          catchUpIn(4),
          newEntryIn(4),
        ),
        metrics: changeMetrics,
        because: 'Each pair of server and term is one attempt, however many messages the server sends.',
        explains: ['change.electionsTried'],
      }),
      metricsRow({
        name: 'Raft, with a reply after the crash for an entry requested before it',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...at(200, deafened),
          clientRequest(2, 200),
          ...at(201, append(1, 2, [entry(1, 2)])),
          // S2 keeps this request until there is a new leader.
          atS2(clientRequest(3, 290)),
          ...at(300, crashed),
          ...at(450, ...winsElection('S2', 2, 3), ...acknowledged(append(2, 2, [entry(1, 2), entry(2, 3)]))),
          atS2(clientReply(3, 470)),
          ...commitAtS2(4, 480, [append(2, 4, [entry(2, 4)], 'S3', 2)]),
        ]),
        metrics: changeMetrics,
        because: 'The leader change ends with the first commit of an entry that was requested after the crash.',
      }),
      metricsRow({
        name: 'Raft, where the first request after the crash is rejected',
        trace: raftChangeTrace(
          [clientRequest(4, 440), clientReply(4, 440, false)].map(atS2),
          raftElection,
          catchUpMessages,
          newEntryIn(2, 5),
        ),
        metrics: changeMetrics,
        because: "A rejected request is not a commit, so it doesn't end the leader change.",
      }),
      metricsRow({
        name: 'Raft, with a request that is rejected before the crash',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...raftUntilCrash.slice(0, -1),
          clientReply(2, 250, false),
          ...raftUntilCrash.slice(-1),
          ...raftElection,
          ...catchUpMessages,
          ...raftNewEntry,
        ]),
        metrics: changeMetrics,
        because: 'A rejected request is not a commit, so entries 2 and 3 both count as uncommitted.',
        explains: ['change.uncommitted'],
      }),
      metricsRow({
        name: 'Raft, where the new leader sends entries from an earlier term',
        trace: raftChangeTrace(raftElection, at(455, append(2, 2, [entry(1, 2)])), catchUpMessages, raftNewEntry),
        metrics: changeMetrics,
        because: 'A Raft entry keeps its term under a new leader, so no entry is re-stamped.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where the new leader proposes the reported values again',
        trace: paxosChangeTrace(paxosElection, reproposals, paxosNewEntry),
        metrics: changeMetrics,
        because:
          'The new leader proposes the reported values again under its own ballot. These proposals are part of the leader change.',
        explains: ['change.messages', 'change.entriesCarried', 'change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where two messages propose the same old value again',
        trace: paxosChangeTrace(paxosElection, reproposals, at(470, accept(n2, 3, command(3), 'S1')), paxosNewEntry),
        metrics: changeMetrics,
        because: 'A slot counts once, even if two messages carry it.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where an old value is proposed again under two new ballots',
        trace: paxosChangeTrace(
          paxosElection,
          reproposals,
          at(470, ...winsBallot('S2', n3, 3, [{ slot: 3, n: n2, v: command(3) }]), accept(n3, 3, command(3))),
          newSlotUnder(n3),
        ),
        metrics: changeMetrics,
        because: 'A slot counts once, even if it gets two new ballots.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where a value was sent under two ballots before the crash',
        trace: traceOf('multi-paxos', [
          ...paxosUntilCrash.slice(0, -1),
          ...at(250, ...winsBallot('S2', n2, 1, votesOfS3), accept(n2, 1, command(1))),
          ...at(300, decide(n1, { chosenUpTo: 1 }, 'S2', 'S1'), crashed),
          // That accept request was lost. S2 tries a higher ballot, and meanwhile learns that slot 1 is chosen.
          ...at(450, ...winsBallot('S2', n3, 1, votesOfS3)),
          ...at(460, ...[2, 3].flatMap((slot) => acknowledged(accept(n3, slot, command(slot))))),
          ...newSlotUnder(n3),
        ]),
        metrics: changeMetrics,
        because:
          'The promise reports the older ballot of slot 1. A message already carried this command with that ballot, so the ' +
          'entry is not re-stamped.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where a no-op fills a slot',
        trace: paxosChangeTrace(
          paxosElection,
          at(460, ...acknowledged(accept(n2, 2, noop))),
          reproposals.slice(2),
          paxosNewEntry,
        ),
        metrics: changeMetrics,
        because: 'No message carried this no-op before the leader change, so it does not count as re-stamped.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where a server catches up on chosen values',
        trace: paxosChangeTrace(
          paxosElection,
          reproposals,
          at(470, ...learnsSlot1('S2', n2, command(1))),
          paxosNewEntry,
        ),
        metrics: changeMetrics,
        because: 'Sending entries in a catch-up reply does not re-stamp them.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where a value was sent without a ballot before the crash',
        trace: traceOf('multi-paxos', [
          // Slot 1 was chosen before this trace begins.
          ...at(1, ...winsBallot('S1', n1, 2)),
          ...at(50, ...learnsSlot1('S1', n1, noop)),
          clientRequest(1, 100),
          ...at(100, ...acknowledged(accept(n1, 2, command(1), 'S2', 'S1'))),
          clientReply(1, 116),
          ...at(200, deafened),
          ...at(300, crashed),
          ...at(450, ...winsBallot('S2', n2, 1)),
          ...at(460, ...acknowledged(accept(n2, 1, noop))),
          ...commitAtS2(2, 480, [accept(n2, 3, command(2))]),
        ]),
        metrics: changeMetrics,
        because: 'No message before the crash carries slot 1 with a stamp, so it does not count as re-stamped.',
        explains: ['change.entriesRestamped'],
      }),
      metricsRow({
        name: 'Multi-Paxos, with prepares from several servers',
        trace: paxosChangeTrace(
          at(
            430,
            prepare(n2),
            sentRequest('S3', 'S2', { type: 'prepare', n: ballot(2, 'S3'), fromSlot: 2 }),
            prepare(n2, 'S1', { fromSlot: 9 }),
          ),
          paxosElection,
          reproposals,
          paxosNewEntry,
        ),
        metrics: changeMetrics,
        because: 'Each pair of server and ballot is one attempt, however many prepares the server sends.',
        explains: ['change.electionsTried'],
      }),
      metricsRow({
        name: 'Multi-Paxos, with heartbeats in between',
        trace: paxosChangeTrace(
          paxosElection,
          at(455, heartbeat(n2), decide(n2, { chosenUpTo: 1 })),
          reproposals,
          paxosNewEntry,
        ),
        metrics: changeMetrics,
        because: "Heartbeats don't count towards change.messages, in either stack.",
        explains: ['change.messages'],
      }),
      metricsRow({
        name: 'Multi-Paxos, where equal ballots list their fields in a different order',
        trace: paxosChangeTrace(
          at(
            440,
            prepare({ id: 'S2', round: 2 }, 'S3', { fromSlot: 1, toSlot: 1 }),
            sentReply(prepare(n2, 'S3', { fromSlot: 1, toSlot: 1 }), {
              type: 'promise',
              n: n2,
              accepted: [{ slot: 1, n: { id: 'S1', round: 1 }, v: command(1) }],
            }),
          ),
          paxosElection,
          reproposals,
          paxosNewEntry,
        ),
        metrics: changeMetrics,
        because:
          "The order of a ballot's fields makes neither a new attempt nor a new stamp. countDistinct ignores it.",
        explains: ['change.entriesRestamped', 'change.electionsTried'],
      }),
      tagged(
        'large-backlog',
        metricsRow({
          name: 'Raft, with five servers and seven uncommitted entries',
          trace: largeBacklogTrace(),
          metrics: changeMetrics,
          because: 'A message counts once, however many entries it carries. An entry counts each time it is sent.',
          explains: ['change.messages', 'change.entriesCarried'],
        }),
      ),
      metricsRow({
        name: 'a leader change with no uncommitted entries',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...at(200, deafened),
          ...at(300, crashed),
          ...at(450, ...winsElection('S2', 2, 2)),
          ...commitAtS2(2, 480, [append(2, 2, [entry(2, 2)])]),
        ]),
        metrics: changeMetrics,
        because: 'A leader change has a cost even if no entry was in flight.',
      }),
      metricsRow({
        name: 'Raft, with a commit that is confirmed just before the crash',
        trace: lateReplyTrace,
        metrics: changeMetrics,
        because: 'Every commit that is confirmed before the crash counts, even after the steady phase.',
        explains: ['change.uncommitted'],
      }),
      metricsRow({
        name: 'Raft, with a message in the same millisecond as the crash, but before it',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...raftUntilCrash.slice(0, -1),
          ...at(300, append(1, 2, [entry(1, 2), entry(1, 3)]), crashed),
          ...raftElection,
          ...catchUpMessages,
          ...raftNewEntry,
        ]),
        metrics: changeMetrics,
        because: 'A message that is sent before the crash is not part of the leader change.',
      }),
      metricsRow({
        name: 'Raft, with a pre-vote before the election',
        trace: raftChangeTrace(
          at(430, vote(2, { preVote: true }), sentReply(vote(2, { preVote: true }), { term: 1, voteGranted: true })),
          raftElection,
          catchUpMessages,
          raftNewEntry,
        ),
        metrics: changeMetrics,
        because: 'A pre-vote and its reply count as messages, but not as an election.',
      }),
      metricsRow({
        name: 'Multi-Paxos, where ballots are numbers',
        trace: traceOf('multi-paxos', [
          // S2 hears nothing from S1, so it first tries a ballot that is too low.
          ...at(1, ...winsBallot('S1', 1, 1)),
          clientRequest(1, 100),
          ...at(100, ...acknowledged(accept(1, 1, command(1), 'S3', 'S1'))),
          clientReply(1, 116),
          ...at(200, deafened, crashed),
          ...at(250, prepare(0, 'S3', { fromSlot: 1 })),
          ...at(450, ...winsBallot('S2', 3, 1, [{ slot: 1, n: 1, v: command(1) }])),
          ...commitAtS2(2, 480, [accept(3, 1, command(1)), accept(3, 2, command(2))]),
        ]),
        metrics: changeMetrics,
        because: 'The ballot 0 is an attempt too. Only `undefined` means that a message is none.',
        explains: ['change.electionsTried'],
      }),
      metricsRow({
        name: 'Raft, with an entry that is submitted in the steady phase, and is still not committed at the crash',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          clientRequest(2, 198),
          ...at(199, append(1, 2, [entry(1, 2)])),
          ...at(200, deafened),
          clientRequest(3, 200),
          ...at(201, append(1, 2, [entry(1, 2), entry(1, 3)])),
          ...at(300, crashed),
          ...raftElection,
          ...catchUpMessages,
          ...raftNewEntry,
        ]),
        metrics: changeMetrics,
        because:
          "Entries 2 and 3 both count as uncommitted. It doesn't matter how long before the crash they were submitted.",
        explains: ['change.uncommitted'],
      }),
    ],
  });
});
