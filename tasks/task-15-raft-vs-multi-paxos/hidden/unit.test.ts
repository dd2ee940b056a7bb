// Calls the message classifiers and `measure` directly. Both stacks' messages must be classified by the same rule, and
// each metric of a hand-written trace must equal the grader's own count.

import { comparisonRules, entriesRow, noop, sample, table, test } from '#harness/suite';
import { accept, append, ballot, catchUp, command, decide, entry, heartbeat, n1, n2 } from './calls.ts';
import { n3, prepare, requestVote, sentReply, sentRequest, snapshot, success } from './calls.ts';
import { classifierTarget } from './fuzz.ts';
import { attemptRow, changeMetrics, kindRow, metricsRow, perCommandMetrics, steadyMetrics } from './rows.ts';
import { acknowledged, at, atS2, clientReply, clientRequest, commitAtS2, crashed, deafened } from './trace-calls.ts';
import { exchangesWithPeers, heartbeatRound, largeBacklogTrace, lateReplyTrace, learnsSlot1 } from './trace-calls.ts';
import { newSlotUnder, oneEntry, paxosChangeTrace, paxosElection, paxosNewEntry, paxosStartup } from './trace-calls.ts';
import { paxosUntilCrash, raftAfterChange, raftCatchUp, raftCatchUpIn, raftChangeTrace } from './trace-calls.ts';
import { raftElection, raftEnding, raftNewEntry, raftNewEntryIn, raftStartup, raftUntilCrash } from './trace-calls.ts';
import { reproposals, traceOf, votesOfS3, winsBallot, winsElection } from './trace-calls.ts';

test('classifies Raft messages by their purpose', async () => {
  // Each type of request, and its replies. AppendEntries has two kinds, depending on whether it carries entries.
  await table({
    rule: comparisonRules.reading,
    rows: [
      kindRow({
        name: 'a RequestVote',
        stack: 'raft',
        sent: requestVote(2),
        kind: 'election',
        because: 'A vote request is part of an election.',
      }),
      kindRow({
        name: 'a reply that grants a vote',
        stack: 'raft',
        sent: sentReply(requestVote(2), { term: 2, voteGranted: true }),
        kind: 'election',
        because: 'A reply to a vote request is part of an election.',
      }),
      kindRow({
        name: 'a reply that rejects a vote request',
        stack: 'raft',
        sent: sentReply(requestVote(2), { term: 3, voteGranted: false }),
        kind: 'election',
        because: 'A reply to a vote request is part of an election.',
      }),
      kindRow({
        name: 'AppendEntries with an entry',
        stack: 'raft',
        sent: append(1, 3, [entry(1, 4)]),
        kind: 'replication',
        because: 'A message that carries an entry counts as replication.',
      }),
      kindRow({
        name: 'AppendEntries with three entries',
        stack: 'raft',
        sent: append(1, 3, [entry(1, 4), entry(1, 5), entry(1, 6)]),
        kind: 'replication',
        because: 'A message that carries entries counts as replication.',
      }),
      kindRow({
        name: 'AppendEntries with a no-op',
        stack: 'raft',
        sent: append(2, 3, [{ term: 2, command: noop }]),
        kind: 'replication',
        because: 'A no-op is an entry like any other.',
      }),
      kindRow({
        name: 'AppendEntries without entries',
        stack: 'raft',
        sent: append(1, 3, []),
        kind: 'heartbeat',
        because: "An AppendEntries without entries is Raft's heartbeat.",
      }),
      kindRow({
        name: 'the reply to an AppendEntries with an entry',
        stack: 'raft',
        sent: sentReply(append(1, 3, [entry(1, 4)]), success),
        kind: 'replication',
        because: 'A reply has the kind of its request, and this request carried an entry.',
      }),
      kindRow({
        name: 'the reply to an AppendEntries without entries',
        stack: 'raft',
        sent: sentReply(append(1, 3, []), success),
        kind: 'heartbeat',
        because: 'A reply has the kind of its request, and this request was a heartbeat.',
      }),
      kindRow({
        name: 'a rejection of an AppendEntries with entries',
        stack: 'raft',
        sent: sentReply(append(1, 3, [entry(1, 4)]), { term: 1, success: false, conflictIndex: 2 }),
        kind: 'replication',
        because: 'A rejection also has the kind of its request, and this request carried entries.',
      }),
      kindRow({
        name: 'a snapshot',
        stack: 'raft',
        sent: snapshot,
        kind: 'replication',
        because: 'A snapshot replaces entries, so it counts as replication.',
      }),
      kindRow({
        name: 'the reply to an InstallSnapshot',
        stack: 'raft',
        sent: sentReply(snapshot, { term: 1 }),
        kind: 'replication',
        because: 'A reply has the kind of its request, and this request carried a snapshot.',
      }),
    ],
  });
  // Random requests and replies, including pre-votes.
  await sample(classifierTarget(['kind'], ['raft']), 100);
});

test('classifies Multi-Paxos messages by their purpose', async () => {
  // Each type of request, and its replies. A decide message has two kinds, depending on whether it carries a value.
  await table({
    rule: comparisonRules.reading,
    rows: [
      kindRow({
        name: 'a prepare',
        stack: 'multiPaxos',
        sent: prepare(n2),
        kind: 'election',
        because: 'A prepare is part of an election.',
      }),
      kindRow({
        name: 'a promise',
        stack: 'multiPaxos',
        sent: sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [] }),
        kind: 'election',
        because: 'A reply to a prepare is part of an election.',
      }),
      kindRow({
        name: 'a promise with accepted values',
        stack: 'multiPaxos',
        sent: sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [{ slot: 3, n: n1, v: command(3) }] }),
        kind: 'election',
        because: 'A reply to a prepare is part of an election, even if it carries values.',
      }),
      kindRow({
        name: 'a nack in reply to a prepare',
        stack: 'multiPaxos',
        sent: sentReply(prepare(n1), { type: 'nack', n: n1, promised: n2 }),
        kind: 'election',
        because: 'A reply to a prepare is part of an election.',
      }),
      kindRow({
        name: 'an accept request',
        stack: 'multiPaxos',
        sent: accept(n2, 3, command(3)),
        kind: 'replication',
        because: 'A message that carries an entry counts as replication.',
      }),
      kindRow({
        name: 'an accept request for a no-op',
        stack: 'multiPaxos',
        sent: accept(n2, 3, noop),
        kind: 'replication',
        because: 'A no-op is an entry like any other.',
      }),
      kindRow({
        name: 'accepted',
        stack: 'multiPaxos',
        sent: sentReply(accept(n2, 3, command(3)), { type: 'accepted', n: n2, slot: 3 }),
        kind: 'replication',
        because: 'A reply has the kind of its request, and this request carried an entry.',
      }),
      kindRow({
        name: 'a nack in reply to an accept request',
        stack: 'multiPaxos',
        sent: sentReply(accept(n1, 3, command(3)), { type: 'nack', n: n1, promised: n2 }),
        kind: 'replication',
        because: 'A nack has the kind of its request, and this request carried an entry.',
      }),
      kindRow({
        name: 'a decide message for one slot',
        stack: 'multiPaxos',
        sent: decide(n2, { slot: 3, v: command(3) }),
        kind: 'replication',
        because: 'A message that carries an entry counts as replication.',
      }),
      kindRow({
        name: 'a decide message with chosenUpTo',
        stack: 'multiPaxos',
        sent: decide(n2, { chosenUpTo: 3 }),
        kind: 'heartbeat',
        because: "This message carries no entry. Like Raft's leaderCommit, it only announces which slots are chosen.",
      }),
      kindRow({
        name: 'a heartbeat',
        stack: 'multiPaxos',
        sent: heartbeat(n2),
        kind: 'heartbeat',
        because: 'A heartbeat carries no entries.',
      }),
      kindRow({
        name: 'a nack in reply to a heartbeat',
        stack: 'multiPaxos',
        sent: sentReply(heartbeat(n1), { type: 'nack', n: n1, promised: n2 }),
        kind: 'heartbeat',
        because: 'A reply to a heartbeat counts as a heartbeat.',
      }),
      kindRow({
        name: 'a catchUp request',
        stack: 'multiPaxos',
        sent: catchUp,
        kind: 'replication',
        because: 'A request for missing entries counts as replication.',
      }),
      kindRow({
        name: 'the reply to a catchUp request',
        stack: 'multiPaxos',
        sent: sentReply(catchUp, { type: 'known', n: n2, values: [{ slot: 2, v: command(2) }] }),
        kind: 'replication',
        because: 'A reply to a request for missing entries counts as replication.',
      }),
    ],
  });
  // Random requests and replies, with ballots in three formats.
  await sample(classifierTarget(['kind'], ['multi-paxos']), 100);
});

test('extracts entries and election attempts from messages', async () => {
  // Only what a message itself carries counts: a reply inherits neither the entries nor the attempt of its request.
  await table({
    rule: comparisonRules.contents,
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
        sent: requestVote(2),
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
      attemptRow({
        name: 'a RequestVote for term 4',
        stack: 'raft',
        sent: requestVote(4),
        attempt: 4,
        because: 'This vote request is an attempt to lead term 4.',
      }),
      attemptRow({
        name: 'the reply to a RequestVote',
        stack: 'raft',
        sent: sentReply(requestVote(4), { term: 4, voteGranted: true }),
        attempt: undefined,
        because: 'A reply is not an election attempt.',
      }),
      attemptRow({
        name: 'a pre-vote request',
        stack: 'raft',
        sent: requestVote(4, { preVote: true }),
        attempt: undefined,
        because: 'A pre-vote is not an election attempt. It only asks whether a vote would be granted.',
      }),
      attemptRow({
        name: 'an AppendEntries from the leader',
        stack: 'raft',
        sent: append(4, 3, []),
        attempt: undefined,
        because: 'This message asks for no vote, so it is not an election attempt.',
      }),
      attemptRow({
        name: 'a prepare for ballot 2',
        stack: 'multiPaxos',
        sent: prepare(n2),
        attempt: n2,
        because: 'This prepare is an attempt to lead with ballot 2.',
      }),
      attemptRow({
        name: 'a promise in reply to a prepare',
        stack: 'multiPaxos',
        sent: sentReply(prepare(n2), { type: 'promise', n: n2, accepted: [] }),
        attempt: undefined,
        because: 'A reply is not an election attempt.',
      }),
      attemptRow({
        name: 'an accept request from the leader',
        stack: 'multiPaxos',
        sent: accept(n2, 3, noop),
        attempt: undefined,
        because: 'An accept is not an election attempt: its sender is already the leader.',
      }),
    ],
  });
  // Random messages of both stacks, with up to 12 entries and with ballots in three formats.
  await sample(classifierTarget(['entries', 'attempt']), 100);
});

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
        explains: perCommandMetrics,
        because: 'Heartbeats and their replies are counted separately from replication.',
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
        explains: perCommandMetrics,
        because: 'Count a message again each time it is sent.',
      }),
      metricsRow({
        name: 'one entry with four commands',
        trace: traceOf(
          'raft',
          [
            ...raftStartup,
            clientRequest(1, 100),
            ...at(101, ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1)], to), success)),
            clientReply(1, 120),
            ...raftEnding(2),
          ],
          4,
        ),
        metrics: steadyMetrics,
        explains: perCommandMetrics,
        because: 'The cost of an entry with four commands is divided equally among the commands.',
      }),
      metricsRow({
        name: 'one entry with two commands, and heartbeats',
        trace: traceOf('raft', [...raftStartup, ...oneEntry, ...heartbeatRound, ...raftEnding(2)], 2),
        metrics: steadyMetrics,
        explains: perCommandMetrics,
        because: 'The heartbeats are divided by the committed commands too, like the replication messages.',
      }),
      metricsRow({
        name: 'two entries with three commands each',
        trace: traceOf(
          'raft',
          [
            ...raftStartup,
            ...oneEntry,
            clientRequest(2, 200),
            ...at(200, ...exchangesWithPeers((to) => append(1, 2, [entry(1, 2)], to), success)),
            clientReply(2, 248),
            ...raftEnding(3),
          ],
          3,
        ),
        metrics: steadyMetrics,
        explains: ['steady.roundTripsToCommit'],
        because: 'Round trips are counted per entry, however many commands it has.',
      }),
      metricsRow({
        name: 'one entry, and a failed pre-vote',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...at(
            150,
            requestVote(2, { preVote: true, lastLogIndex: 2 }),
            sentReply(requestVote(2, { preVote: true, lastLogIndex: 2 }), { term: 1, voteGranted: false }),
          ),
          ...raftEnding(2),
        ]),
        metrics: steadyMetrics,
        explains: perCommandMetrics,
        because: 'A request for a vote is neither replication nor a heartbeat, and neither is its reply.',
      }),
      metricsRow({
        name: 'a client request that is rejected',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          clientRequest(2, 200),
          clientReply(2, 201, false),
          ...raftEnding(3, 2),
        ]),
        metrics: steadyMetrics,
        explains: perCommandMetrics,
        because: 'Divide the number of messages by the number of committed commands. Ignore uncommitted commands.',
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
        explains: perCommandMetrics,
        because: 'The messages for both entries count, but only the second command counts as committed.',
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
      metricsRow({
        name: 'one AppendEntries carries three entries',
        tags: ['shared-message'],
        trace: traceOf('raft', [
          ...raftStartup,
          ...[1, 2, 3].map((number) => clientRequest(number, 100)),
          ...at(100, ...exchangesWithPeers((to) => append(1, 1, [entry(1, 1), entry(1, 2), entry(1, 3)], to), success)),
          ...[1, 2, 3].map((number) => clientReply(number, 116)),
          ...raftEnding(4),
        ]),
        metrics: steadyMetrics,
        explains: perCommandMetrics,
        because: 'A message counts once, however many entries it carries.',
      }),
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
        explains: perCommandMetrics,
        because:
          'A decide message for one slot carries an entry. A decide message with chosenUpTo does not, and ' +
          'neither does a heartbeat.',
      }),
      metricsRow({
        name: 'a faster network',
        trace: traceOf('raft', [...raftStartup, ...oneEntry, ...raftEnding(2)], 1, 5),
        metrics: steadyMetrics,
        explains: ['steady.roundTripsToCommit'],
        because: 'A round trip takes trace.roundTripMs, which depends on the network.',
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

test('measures a leader change until the first new entry is committed', async () => {
  await table({
    rule: comparisonRules.change,
    rows: [
      metricsRow({
        name: 'Raft, an election and a new entry',
        trace: raftChangeTrace(raftElection, raftCatchUp, raftNewEntry, raftAfterChange),
        metrics: changeMetrics,
        explains: ['change.messages', 'change.entriesCarried', 'change.msToNewCommit'],
        because:
          'The leader change lasts from the crash until the client gets its reply for entry 4. Later events ' +
          "don't count.",
      }),
      metricsRow({
        name: 'Raft, with a message in the same millisecond as the end of the leader change',
        trace: raftChangeTrace(raftElection, raftCatchUp, raftNewEntry, at(500, ...raftAfterChange.slice(0, 1))),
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
          raftCatchUp,
          raftNewEntry,
          raftAfterChange,
        ),
        metrics: changeMetrics,
        explains: ['change.messages'],
        because: "Heartbeats don't count towards change.messages, in either stack.",
      }),
      metricsRow({
        name: 'Raft, with failed elections before the successful one',
        trace: raftChangeTrace(
          at(
            440,
            requestVote(2),
            sentRequest('S3', 'S2', {
              type: 'RequestVote',
              term: 2,
              candidateId: 'S3',
              lastLogIndex: 2,
              lastLogTerm: 1,
            }),
            requestVote(3),
          ),
          at(450, requestVote(4), ...winsElection('S2', 4, 4)),
          raftCatchUpIn(4),
          raftNewEntryIn(4),
        ),
        metrics: changeMetrics,
        explains: ['change.electionsTried'],
        because: 'Each pair of server and term is one attempt, however many messages the server sends.',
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
          raftCatchUp,
          raftNewEntryIn(2, 5),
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
          ...raftCatchUp,
          ...raftNewEntry,
        ]),
        metrics: changeMetrics,
        explains: ['change.uncommitted'],
        because: 'A rejected request is not a commit, so entries 2 and 3 both count as uncommitted.',
      }),
      metricsRow({
        name: 'Raft, where the new leader sends entries from an earlier term',
        trace: raftChangeTrace(raftElection, at(455, append(2, 2, [entry(1, 2)])), raftCatchUp, raftNewEntry),
        metrics: changeMetrics,
        explains: ['change.entriesRestamped'],
        because: 'A Raft entry keeps its term under a new leader, so no entry is re-stamped.',
      }),
      metricsRow({
        name: 'Multi-Paxos, where the new leader proposes the reported values again',
        trace: paxosChangeTrace(paxosElection, reproposals, paxosNewEntry),
        metrics: changeMetrics,
        explains: ['change.messages', 'change.entriesCarried', 'change.entriesRestamped'],
        because:
          'The new leader proposes the reported values again under its own ballot. These proposals are part of the leader change.',
      }),
      metricsRow({
        name: 'Multi-Paxos, where two messages propose the same old value again',
        trace: paxosChangeTrace(paxosElection, reproposals, at(470, accept(n2, 3, command(3), 'S1')), paxosNewEntry),
        metrics: changeMetrics,
        explains: ['change.entriesRestamped'],
        because: 'A slot counts once, even if two messages carry it.',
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
        explains: ['change.entriesRestamped'],
        because: 'A slot counts once, even if it gets two new ballots.',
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
        explains: ['change.entriesRestamped'],
        because:
          'The promise reports the older ballot of slot 1. A message already carried this command with that ballot, so the ' +
          'entry is not re-stamped.',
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
        explains: ['change.entriesRestamped'],
        because: 'No message carried this no-op before the leader change, so it does not count as re-stamped.',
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
        explains: ['change.entriesRestamped'],
        because: 'Sending entries in a catch-up reply does not re-stamp them.',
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
        explains: ['change.entriesRestamped'],
        because: 'No message before the crash carries slot 1 with a stamp, so it does not count as re-stamped.',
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
        explains: ['change.electionsTried'],
        because: 'Each pair of server and ballot is one attempt, however many prepares the server sends.',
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
        explains: ['change.messages'],
        because: "Heartbeats don't count towards change.messages, in either stack.",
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
        explains: ['change.entriesRestamped', 'change.electionsTried'],
        because:
          "The order of a ballot's fields makes neither a new attempt nor a new stamp. countDistinct ignores it.",
      }),
      metricsRow({
        name: 'Raft, with five servers and seven uncommitted entries',
        tags: ['large-backlog'],
        trace: largeBacklogTrace(),
        metrics: changeMetrics,
        explains: ['change.messages', 'change.entriesCarried'],
        because: 'A message counts once, however many entries it carries. An entry counts each time it is sent.',
      }),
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
        explains: ['change.uncommitted'],
        because: 'Every commit that is confirmed before the crash counts, even after the steady phase.',
      }),
      metricsRow({
        name: 'Raft, with a message in the same millisecond as the crash, but before it',
        trace: traceOf('raft', [
          ...raftStartup,
          ...oneEntry,
          ...raftUntilCrash.slice(0, -1),
          ...at(300, append(1, 2, [entry(1, 2), entry(1, 3)]), crashed),
          ...raftElection,
          ...raftCatchUp,
          ...raftNewEntry,
        ]),
        metrics: changeMetrics,
        because: 'A message that is sent before the crash is not part of the leader change.',
      }),
      metricsRow({
        name: 'Raft, with a pre-vote before the election',
        trace: raftChangeTrace(
          at(
            430,
            requestVote(2, { preVote: true }),
            sentReply(requestVote(2, { preVote: true }), { term: 1, voteGranted: true }),
          ),
          raftElection,
          raftCatchUp,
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
        explains: ['change.electionsTried'],
        because: 'The ballot 0 is an attempt too. Only `undefined` means that a message is none.',
      }),
      metricsRow({
        name: 'Raft, with an entry that is submitted in the steady phase, and is still not committed at the crash',
        trace: traceOf(
          'raft',
          [
            ...raftStartup,
            ...oneEntry,
            clientRequest(2, 198),
            ...at(199, append(1, 2, [entry(1, 2)])),
            ...at(200, deafened),
            clientRequest(3, 200),
            ...at(201, append(1, 2, [entry(1, 2), entry(1, 3)])),
            ...at(300, crashed),
            ...raftElection,
            ...raftCatchUp,
            ...raftNewEntry,
          ],
          3,
        ),
        metrics: changeMetrics,
        explains: ['change.uncommitted'],
        because:
          'Entries 2 and 3 both count as uncommitted, however long before the crash they were submitted. Count entries, not their commands.',
      }),
    ],
  });
});
