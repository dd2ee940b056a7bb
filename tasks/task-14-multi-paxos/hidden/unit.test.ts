// Calls one server's functions directly, as an acceptor, a proposer and a learner. A leader's rows replay the ballot
// that the solution itself creates. A few short simulations check that no ballot is used twice (BALLOT-UNIQUE) or gets
// two values in one slot (SLOT-ONE-VALUE), that promises and votes are on disk before the reply (SLOT-DUR), and that
// promises are kept (SLOT-PROMISE-MONO).

import { multiPaxosRules, noop, overlapping, read, results, roundOf } from '#harness/suite';
import { sample, simulate, simulateAll, swap, table, test, write } from '#harness/suite';
import type { Call } from '#harness/suite';
import type { Command, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { acceptanceRow, overtakenByPrepareRow, ownBallot } from './acceptor-rows.ts';
import { promiseRow, rejectionRow, seenBallotRows } from './acceptor-rows.ts';
import { a, accept, accepted, acceptedState, acceptsOf, b, ballot1, ballot2, c, decisionsOf } from './calls.ts';
import { deliverDecide, electionCalls, fiveServers, heartbeat, highBallot, highPromise, learn } from './calls.ts';
import { learnSlots, prepare, promises, proposeCommand, seeBallot, setupOf, slotVote } from './calls.ts';
import { startBallot, startBallotAfterSlot, startInLargeClusters, startPrepare } from './calls.ts';
import { threeServerDefaults, threeServers, vote } from './calls.ts';
import type { ReplicaRow } from './calls.ts';
import { isLeader, isNotLeader, keepsChosenInSlot1, keepsEmptyPromise, laterPromiseReportsVote } from './checks.ts';
import { learnsExactly, proposesOneValuePerSlot, proposesOnly, requestsOnly, yieldsToHighBallot } from './checks.ts';
import { deposedAcceptorRows, latePromiseForBatchRow } from './election-rows.ts';
import { prepareRow, staysLeaderRow, stepsDownRow } from './election-rows.ts';
import { executedRow, ok } from './execution-rows.ts';
import { acceptorTarget, executionTarget, ordinaryClients } from './fuzz.ts';
import { runLearningTables } from './learning-rows.ts';
import { firstProposalsRow, resendRow, skipPhase1Row, takeoverRow, takeoverRows } from './proposal-rows.ts';
import { acceptorCrashes, candidateCrashes, leaderCrashes, prepareDuringWrite } from './single-server-scenarios.ts';

test('sends a prepare that covers all open slots', async () => {
  // The prepare must start at the first open slot, with a ballot above all that the server has seen.
  await table<ReplicaState>({
    rule: multiPaxosRules.prepareAll,
    rows: [
      prepareRow({
        name: 'no slot is known to be chosen',
        coversSlots: [1, 2, 3, 8],
        because: "The server can't know which slots will be used, so one prepare covers all of them.",
      }),
      prepareRow({
        name: 'slots 1 to 3 are known to be chosen',
        state: acceptedState([1, 2, 3]),
        priorCalls: learnSlots(1, 2, 3),
        coversSlots: [4, 5, 6, 9],
        because: 'The prepare must cover the slots after slot 3, where other servers may have accepted values.',
      }),
      prepareRow({
        name: 'slots 1 to 3 are known to be chosen, and this server has also accepted slots 4 to 6',
        state: acceptedState([1, 2, 3, 4, 5, 6]),
        priorCalls: learnSlots(1, 2, 3),
        coversSlots: [4, 5, 6, 7, 9],
        because: 'The prepare must cover slots 4 to 6: a value accepted by one server is not necessarily chosen.',
      }),
      prepareRow({
        name: 'slot 4 is open, and slot 5 is known to be chosen',
        state: acceptedState([1, 2, 3, 5]),
        priorCalls: learnSlots(1, 2, 3, 5),
        coversSlots: [4, 6, 7],
        because: "The first slot that isn't known to be chosen is 4.",
      }),
      prepareRow({
        name: "the server has promised another server's ballot",
        state: { promised: roundOf(9, 'S3') },
        coversSlots: [1, 2],
        isAboutBallot: true,
        because: 'A new ballot must be higher than the one that this server has promised.',
      }),
      prepareRow({
        name: "the server's last ballot was rejected because of S3's ballot 90",
        priorCalls: [startPrepare, seeBallot(highBallot)],
        coversSlots: [1, 2],
        ballotAbove: highBallot,
        isAboutBallot: true,
        because:
          'This server has seen ballot 90, so it needs a higher one. Servers that promised 90 reject lower ' +
          'ballots.',
      }),
      prepareRow({
        name: "the server saw S3's ballot 90 while it was a follower",
        priorCalls: [seeBallot(highBallot)],
        coversSlots: [1, 2],
        ballotAbove: highBallot,
        isAboutBallot: true,
        because: 'A new ballot must be higher than every ballot that this server has seen, in any role.',
      }),
      {
        name: 'a higher prepare arrives while the new ballot is being written',
        ...threeServerDefaults,
        calls: [overlapping(startPrepare), prepare(highBallot)],
        check: yieldsToHighBallot,
        because: 'A candidate must give up its ballot when it sees a higher one, even during an await.',
      },
    ],
  });
  // A candidate that has not saved its own promise would use its ballot again after a crash.
  await simulate({ scenario: candidateCrashes, checkers: ['BALLOT-UNIQUE'], seeds: 1 });
});

test('reports its vote in every slot that the prepare covers', async () => {
  const mixedVotes: Partial<ReplicaState> = {
    promised: ballot2,
    accepted: { 2: vote(ballot1, a), 4: vote(ballot2, b), 5: vote(ballot1, noop), 7: vote(ballot2, c) },
  };
  // A promise must report the votes in the prepare's range, and a lower ballot must get no promise.
  await table<ReplicaState>({
    rule: multiPaxosRules.promiseAll,
    rows: [
      promiseRow({
        name: 'nothing was accepted',
        state: {},
        call: prepare(ballot1),
        reportedSlots: [],
        because: 'An acceptor that has accepted nothing replies with a promise that lists no values.',
      }),
      promiseRow({
        name: 'slots 2, 4, 5 and 7 were accepted, and the prepare starts at slot 1',
        tags: ['open-slots', 'from-slot-1'],
        state: mixedVotes,
        call: prepare(highBallot, 1),
        reportedSlots: [2, 4, 5, 7],
        because: 'The promise must report every accepted value, because any of them may be chosen.',
      }),
      promiseRow({
        name: 'slots 2, 4, 5 and 7 were accepted, and the prepare starts at slot 4',
        tags: ['open-slots', 'from-slot-4'],
        state: mixedVotes,
        call: prepare(highBallot, 4),
        reportedSlots: [4, 5, 7],
        because: 'The promise is for slot 4 and all later ones, and each of their values may be chosen.',
      }),
      promiseRow({
        name: 'the prepare starts at slot 3, where nothing was accepted',
        state: mixedVotes,
        call: prepare(highBallot, 3),
        reportedSlots: [4, 5, 7],
        because: 'Later slots may hold chosen values, even though slot 3 is empty.',
      }),
      promiseRow({
        name: 'the prepare covers only slots 4 and 5',
        state: mixedVotes,
        call: prepare(highBallot, 4, 5),
        reportedSlots: [4, 5],
        because: 'The prepare is for a batch of slots, and the promise reports what was accepted in them.',
      }),
      promiseRow({
        name: 'slots 9, 10 and 11 were accepted, and the prepare is for slots 8 to 10',
        state: acceptedState([9, 10, 11]),
        call: prepare(highBallot, 8, 10),
        reportedSlots: [9, 10],
        because: 'Compare slots as numbers: 9 is lower than 10.',
      }),
      promiseRow({
        name: 'slots 9, 10 and 11 were accepted, and the prepare starts at slot 10',
        state: acceptedState([9, 10, 11]),
        call: prepare(highBallot, 10),
        reportedSlots: [10, 11],
        because: 'Compare slots as numbers: 9 is lower than 10.',
      }),
      promiseRow({
        name: 'slots 1 to 3 were accepted, and are known to be chosen',
        tags: ['chosen-slots'],
        state: acceptedState([1, 2, 3]),
        priorCalls: learnSlots(1, 2, 3),
        call: prepare(highBallot, 1),
        reportedSlots: [1, 2, 3],
        because:
          'The promise must report chosen slots too. Otherwise the new leader could propose different values for them.',
      }),
      promiseRow({
        name: 'the acceptor has promised round 9 and gets a prepare for round 10',
        state: { promised: roundOf(9) },
        call: prepare(roundOf(10)),
        reportedSlots: [],
        because: 'Compare rounds as numbers: 10 is higher than 9.',
      }),
      {
        name: 'an accept request and a higher prepare arrive at once',
        ...threeServerDefaults,
        calls: [overlapping(accept(ballot1, 1, a)), prepare(ballot2)],
        check: laterPromiseReportsVote,
        because:
          'The acceptor must either report the vote or reject the request, even if the prepare arrives during an await.',
      },
      rejectionRow({
        name: 'the acceptor has promised a higher ballot',
        state: { promised: ballot2, accepted: { 1: vote(ballot2, a) } },
        calls: [prepare(ballot1)],
        leaves: { promised: ballot2, accepted: { 1: vote(ballot2, a) } },
        because: 'An acceptor must reject a ballot lower than the one it has promised.',
      }),
      rejectionRow({
        name: 'a prepare with a higher ballot came first, and covered only later slots',
        calls: [prepare(ballot2, 6), prepare(ballot1, 1)],
        leaves: { promised: ballot2, accepted: {} },
        because: 'An acceptor keeps a single promised ballot, which applies to all slots.',
      }),
    ],
  });
  // Random series of prepares and accept requests, also for slots that the server has executed.
  await sample(acceptorTarget, 8);
  // The accept request arrives while the promise is being written.
  await table<ReplicaState>({
    rule: multiPaxosRules.promiseAll,
    rows: [
      {
        name: 'a prepare and an accept request with a lower ballot arrive at once',
        ...threeServerDefaults,
        calls: [overlapping(prepare(ballot2)), accept(ballot1, 1, a)],
        check: keepsEmptyPromise,
        because:
          'The acceptor must either report the vote or reject the request, even if the request arrives during an await.',
      },
    ],
  });
});

test("proposes the highest reported ballot's value in each open slot", async () => {
  // The promises report earlier votes: in one slot or several, and in conflict (see `takeoverRows`).
  // No peer accepts the new proposals, because counting those replies is a later step.
  await table({ rule: multiPaxosRules.slotChoice, rows: await takeoverRows(firstProposalsRow) });
  const attempt = await startBallot(highPromise);
  const threeChosen = await startBallotAfterSlot(3);
  const because = 'New commands take the slots right after the last reported or executed one, without another prepare.';
  // After the takeover, new commands take the next slots, and a later event must not change a proposal.
  // In a `firstProposalsRow`, two new commands arrive, and belong after `proposes`. There, `noop` marks a gap.
  await table({
    rule: multiPaxosRules.phase1Once,
    rows: [
      firstProposalsRow({ name: 'no vote is reported', attempt, votes: {}, proposes: [], because }),
      firstProposalsRow({
        name: 'slots 1 to 3 are executed, and no later vote is reported',
        attempt: threeChosen,
        votes: {},
        proposes: [],
        because,
      }),
      firstProposalsRow({
        name: 'the last reported slot is 3',
        attempt,
        votes: { S2: [slotVote(1, ballot1, a), slotVote(3, ballot1, b)] },
        proposes: [a, noop, b],
        because,
      }),
      {
        name: 'a late promise reports a vote in a slot where the leader has already proposed',
        ...setupOf(attempt),
        calls: [...electionCalls(attempt), proposeCommand(a), ...promises(attempt, 'S3', [slotVote(1, ballot1, b)])],
        check: proposesOnly(attempt.n, a),
        because: 'A leader takes over only once. A slot must not get two values under one ballot.',
      },
      {
        name: 'right after a command arrives, the leader sees a higher ballot and starts another election',
        ...setupOf(attempt),
        calls: [
          ...electionCalls(attempt),
          ...[proposeCommand(a), seeBallot(highBallot)].map(overlapping),
          startPrepare,
        ],
        check: proposesOnly(attempt.n, a),
        because: 'No majority has promised the new ballot. state.ballot may change during an await.',
      },
    ],
  });
  // The leader's vote for its own proposal must be on disk.
  await simulate({ scenario: leaderCrashes, checkers: ['SLOT-ONE-VALUE'], seeds: 1 });
  // The second command arrives while the vote for the first is being written.
  await table<ReplicaState>({
    rule: multiPaxosRules.phase1Once,
    rows: [
      {
        name: 'two commands arrive at once',
        ...setupOf(attempt),
        calls: [...electionCalls(attempt), overlapping(proposeCommand(a)), proposeCommand(b)],
        check: proposesOneValuePerSlot({ blames: 'slot' }),
        because: 'Each command needs its own slot, even if it arrives during an await for the previous command.',
      },
    ],
  });
});

test('fills gaps in the log with no-ops', async () => {
  const firstAttempt = await startBallot(highPromise);
  const fiveServerAttempt = await startBallot(highPromise, fiveServers);
  const withOwnVote = await startBallot({ ...highPromise, accepted: { 3: vote(ballot2, b) } });
  // Each slot before the last reported one needs a proposal, even if no promise reports a vote there.
  await table<ReplicaState>({
    rule: multiPaxosRules.holes,
    rows: [
      takeoverRow({
        name: 'S2 reports only slot 2',
        attempt: firstAttempt,
        votes: { S2: [slotVote(2, ballot1, a)] },
        proposes: [noop, a],
        because:
          'Slot 2 can be executed only after slot 1. No promise reports a value for slot 1, so the leader ' +
          'fills it with a no-op.',
      }),
      takeoverRow({
        name: 'S2 reports slots 2 and 4',
        attempt: firstAttempt,
        votes: { S2: [slotVote(4, ballot1, b), slotVote(2, ballot1, a)] },
        proposes: [noop, a, noop, b],
        because: 'The leader must fill slots 1 and 3 with no-ops, or later slots can never be executed.',
      }),
      takeoverRow({
        name: 'S2 reports slot 1, and S3 reports slot 4',
        attempt: fiveServerAttempt,
        votes: { S2: [slotVote(1, ballot1, a)], S3: [slotVote(4, ballot1, b)] },
        proposes: [a, noop, noop, b],
        because: 'The leader must fill slots 2 and 3 with no-ops, or later slots can never be executed.',
      }),
      takeoverRow({
        name: 'only the new leader has accepted a value, in slot 3',
        attempt: withOwnVote,
        votes: {},
        proposes: [noop, noop, b],
        because: 'The leader must fill slots 1 and 2 with no-ops, or later slots can never be executed.',
      }),
      takeoverRow({
        name: 'S2 reports only slot 3, and the no-ops are accepted',
        attempt: firstAttempt,
        votes: { S2: [slotVote(3, ballot1, a)] },
        proposes: [noop, noop, a],
        leaves: { lastApplied: 3 },
        because: 'Once the gaps are filled, slot 3 can be executed.',
      }),
    ],
  });
  // A new command must not take the slot of a gap.
  await table({
    rule: multiPaxosRules.phase1Once,
    rows: [
      await skipPhase1Row({
        name: "S2's promise reported slot 2, and slot 1 is a gap",
        attempt: firstAttempt,
        votes: { S2: [slotVote(2, ballot1, b)] },
        open: [noop, b],
        commands: [c],
        because: 'Slots 1 and 2 are taken: a new command goes after them.',
      }),
    ],
  });
  // The leader must resend a no-op, as it resends a client's command.
  const lostNoop = await resendRow({
    name: 'the accept requests for a no-op are lost',
    attempt: firstAttempt,
    reported: slotVote(2, ballot1, a),
  });
  if (lostNoop) await table({ rule: multiPaxosRules.holes, rows: [lostNoop] });
});

test('leads with a majority of promises until it sees a higher ballot', async () => {
  const firstAttempt = await startBallot();
  const fourServerAttempt = await startBallot({}, [...threeServers, 'S4']);
  const fiveServerAttempt = await startBallot({}, fiveServers);
  const largeClusterAttempts = await startInLargeClusters();
  const [secondAttempt, secondAttemptOfFive] = [
    await startBallot({ promised: roundOf(4, 'S1') }),
    await startBallot({ promised: roundOf(4, 'S1') }, fiveServers),
  ];
  const earlier = { prepares: secondAttempt.prepares, n: roundOf(4, 'S1') };
  const retryOfFive = await startBallot({}, fiveServers, [startPrepare, ...promises(fiveServerAttempt, 'S2')]);
  // Only promises from distinct servers for the current ballot count, and only a higher ballot ends a leadership.
  await table<ReplicaState>({
    rule: multiPaxosRules.leadership,
    rows: [
      {
        name: 'one of the two peers promises',
        ...setupOf(firstAttempt),
        calls: electionCalls(firstAttempt),
        check: isLeader,
        because: "The server's own promise counts too, which makes a majority of the three servers.",
      },
      {
        name: 'two of the four peers promise',
        ...setupOf(fiveServerAttempt),
        calls: electionCalls(fiveServerAttempt),
        check: isLeader,
        because: "The server's own promise counts too, which makes a majority of the five servers.",
      },
      // Just enough promises, and one too few, among 9 and 21 servers.
      ...largeClusterAttempts.flatMap((attempt): ReplicaRow[] => {
        const others = attempt.servers.slice(1);
        const needed = others.length / 2;
        return [
          {
            name: `${needed} of the ${others.length} peers promise`,
            ...setupOf(attempt),
            calls: electionCalls(attempt),
            check: isLeader,
            because: `The server's own promise counts too, which makes a majority of the ${attempt.servers.length} servers.`,
          },
          {
            name: `${needed - 1} of the ${others.length} peers promise`,
            tags: ['too-few-promises'],
            ...setupOf(attempt),
            calls: [startPrepare, ...others.slice(1, needed).flatMap((from) => promises(attempt, from))],
            check: isNotLeader,
            because: `The server needs promises from a majority of the ${attempt.servers.length} servers. It has too few, even with its own promise.`,
          },
        ];
      }),
      {
        name: 'no peer has promised yet',
        ...setupOf(firstAttempt),
        calls: [startPrepare],
        check: isNotLeader,
        because: "The server's own promise is not a majority.",
      },
      {
        name: 'one of the four peers promises, and its promise is duplicated',
        ...setupOf(fiveServerAttempt),
        calls: [startPrepare, ...promises(fiveServerAttempt, 'S2'), ...promises(fiveServerAttempt, 'S2')],
        check: isNotLeader,
        because: 'A duplicate promise counts once.',
      },
      {
        name: 'one of the three peers promises',
        ...setupOf(fourServerAttempt),
        calls: [startPrepare, ...promises(fourServerAttempt, 'S2')],
        check: isNotLeader,
        because: 'Two out of four is not a majority.',
      },
      {
        name: "a promise arrives for one of the server's earlier ballots",
        tags: ['stale-promise'],
        ...setupOf(secondAttempt),
        calls: [startPrepare, ...promises(earlier, 'S2')],
        check: isNotLeader,
        because: "S2's promise is for a different ballot, so it doesn't count.",
      },
      {
        name: 'one of the four peers promises an earlier ballot, and another promises the current one',
        ...setupOf(secondAttemptOfFive),
        calls: [startPrepare, ...promises(earlier, 'S2'), ...promises(secondAttemptOfFive, 'S3')],
        check: isNotLeader,
        because: 'Only S3 and this server have promised the current ballot.',
      },
      {
        name: 'one of the four peers promises just before the next election, and another promises the new ballot',
        tags: ['stale-promise'],
        ...setupOf(fiveServerAttempt),
        calls: [
          startPrepare,
          ...promises(fiveServerAttempt, 'S2').map(overlapping),
          startPrepare,
          ...promises(retryOfFive, 'S3'),
        ],
        check: isNotLeader,
        because: 'Each ballot needs its own promises. Only S3 and this server have promised the current one.',
      },
      {
        name: 'the candidate sees a higher ballot before the promises arrive',
        tags: ['candidate-saw-higher'],
        ...setupOf(firstAttempt),
        calls: [startPrepare, seeBallot(highBallot), ...promises(firstAttempt, 'S2'), ...promises(firstAttempt, 'S3')],
        check: isNotLeader,
        because:
          'The server must abandon its ballot when it sees a higher ballot. The other servers may have promised the higher ballot by now.',
      },
      {
        name: 'the candidate gets a prepare with a higher ballot before the promises arrive',
        tags: ['candidate-promised-higher'],
        ...setupOf(firstAttempt),
        calls: [startPrepare, prepare(highBallot), ...promises(firstAttempt, 'S2'), ...promises(firstAttempt, 'S3')],
        check: isNotLeader,
        because: 'The server must promise the higher ballot, and can then no longer lead with its own ballot.',
      },
      stepsDownRow({
        name: 'a leader sees a higher ballot through onBallot, for example from a nack',
        tags: ['higher-ballot-seen'],
        attempt: firstAttempt,
        call: seeBallot(highBallot),
      }),
      stepsDownRow({
        name: 'a leader gets a prepare with a higher ballot',
        tags: ['higher-prepare'],
        attempt: firstAttempt,
        call: prepare(highBallot),
      }),
      stepsDownRow({
        name: 'a leader gets an accept request with a higher ballot',
        tags: ['higher-accept'],
        attempt: firstAttempt,
        call: accept(highBallot, 1, a),
      }),
      staysLeaderRow({
        name: "onBallot reports the leader's own ballot",
        attempt: firstAttempt,
        call: seeBallot(firstAttempt.n),
      }),
      staysLeaderRow({
        name: 'a leader gets a prepare with a lower ballot',
        attempt: firstAttempt,
        call: prepare(roundOf(0, 'S2')),
      }),
    ],
  });
  // This row applies only to a solution that runs phase 1 in batches.
  const latePromise = await latePromiseForBatchRow();
  if (latePromise) await table({ rule: multiPaxosRules.prepareAll, rows: [latePromise] });
  // A request that deposes the leader must still get its promise or vote.
  await table({ rule: multiPaxosRules.acceptance, rows: await deposedAcceptorRows() });
});

test('keeps one vote per slot, and steps down for a higher ballot', async () => {
  // Each slot has its own vote, but one promise covers all slots.
  await table<ReplicaState>({
    rule: multiPaxosRules.acceptance,
    rows: [
      acceptanceRow({
        name: 'the acceptor has promised this ballot',
        state: { promised: ballot2 },
        call: accept(ballot2, 1, a),
        because: 'An acceptor accepts the ballot that it has promised.',
      }),
      acceptanceRow({
        name: 'the acceptor has made no promise',
        state: {},
        call: accept(ballot2, 3, a),
        because: 'An acceptor that has made no promise can accept any ballot.',
      }),
      acceptanceRow({
        name: 'the acceptor has accepted a value in another slot',
        state: { promised: ballot2, accepted: { 1: vote(ballot2, a) } },
        call: accept(ballot2, 2, b),
        because: 'An acceptor stores a separate accepted value for each slot.',
      }),
      acceptanceRow({
        name: 'the acceptor has accepted a lower ballot in this slot',
        state: { promised: ballot2, accepted: { 1: vote(ballot1, a) } },
        call: accept(ballot2, 1, b),
        because: 'A higher ballot replaces a lower one.',
      }),
      acceptanceRow({
        name: 'the acceptor has accepted the same value under a lower ballot',
        state: { promised: ballot2, accepted: { 1: vote(ballot1, a) } },
        call: accept(ballot2, 1, a),
        because: 'The vote gets the new ballot, even if its value is the same.',
      }),
      acceptanceRow({
        name: 'an accept request with a higher ballot arrives for a later slot',
        state: { promised: ballot1, accepted: { 1: vote(ballot1, a) } },
        call: accept(ballot2, 2, b),
        because:
          'An acceptor may always accept a higher ballot. The acceptor then also promises that ballot for all slots.',
      }),
      rejectionRow({
        name: 'the acceptor has promised a higher ballot',
        state: { promised: ballot2 },
        calls: [accept(ballot1, 1, a)],
        leaves: { promised: ballot2, accepted: {} },
        because: 'An acceptor must reject a ballot lower than the one it has promised.',
      }),
      rejectionRow({
        name: 'an accept request with a higher ballot came first, for another slot',
        calls: [accept(ballot2, 5, b), accept(ballot1, 1, a)],
        leaves: { promised: ballot2, accepted: { 5: vote(ballot2, b) } },
        because: 'An acceptor that accepts a ballot also promises that ballot. The promise covers all slots.',
      }),
      rejectionRow({
        name: 'a prepare with a higher ballot came first, and covered only later slots',
        calls: [prepare(ballot2, 5), accept(ballot1, 1, a)],
        leaves: { promised: ballot2, accepted: {} },
        because: 'An acceptor keeps a single promised ballot, which applies to all slots.',
      }),
    ],
  });
  // A leader or candidate with ballot 5 must step down for a higher one, whichever function sees it.
  await table({
    rule: multiPaxosRules.leadership,
    rows: [
      ...seenBallotRows({ event: 'sees', tags: ['higher-ballot-seen'], call: seeBallot(highBallot), stepsDown: true }),
      ...seenBallotRows({ event: 'sees', tags: ['no-higher-ballot'], call: seeBallot(ownBallot), stepsDown: false }),
      ...seenBallotRows({ event: 'sees', tags: ['no-higher-ballot'], call: seeBallot(ballot1), stepsDown: false }),
      ...seenBallotRows({
        event: 'gets a prepare for',
        tags: ['higher-prepare'],
        call: prepare(highBallot),
        stepsDown: true,
      }),
      ...seenBallotRows({
        event: 'gets an accept request for',
        tags: ['higher-accept'],
        call: accept(highBallot, 1, a),
        stepsDown: true,
      }),
    ],
  });
  // Promises and votes must be on disk before the reply, and must hold after a crash and during a slow write.
  await simulateAll({
    scenarios: [acceptorCrashes, prepareDuringWrite],
    checkers: ['SLOT-DUR', 'SLOT-PROMISE-MONO'],
    seeds: 1,
  });
  // Random logs, with new ballots between the slots. Seeing a ballot must not disturb the execution.
  await sample(executionTarget(ordinaryClients, 1), 8);
  // A promise must not fall when `onBallot` resumes after an await.
  await table({
    rule: multiPaxosRules.acceptance,
    rows: [
      overtakenByPrepareRow({
        name: 'the server sees a ballot, and a higher prepare arrives at once',
        call: seeBallot(ballot2),
      }),
    ],
  });
});

test('executes chosen commands in slot order', () =>
  table<ReplicaState>({
    rule: multiPaxosRules.inOrder,
    rows: [
      executedRow({
        name: 'slot 1 is chosen',
        calls: [learn(1, write('a'))],
        results: [ok()],
        because: 'A chosen slot is executed as soon as all earlier slots have been executed.',
      }),
      executedRow({
        name: 'slot 2 is chosen, but slot 1 is still open',
        calls: [learn(2, write('b', 'c2'))],
        results: [],
        because: 'Slot 1 has to be executed first.',
      }),
      executedRow({
        name: 'slot 2 is chosen, and then slot 1',
        calls: [learn(2, write('b', 'c2')), learn(1, write('a'))],
        results: [ok(), ok()],
        because: 'Slots may be chosen in any order, but they are executed in slot order.',
      }),
      executedRow({
        name: 'slots are chosen in the order 4, 2, 3, 1',
        calls: [learn(4, read('c3')), learn(2, write('b', 'c2')), learn(3, read('c4')), learn(1, write('a'))],
        results: [ok(), ok(), ok('b'), ok('b')],
        because: 'As soon as the server learns slot 1, it can execute all four slots.',
      }),
      executedRow({
        name: 'the server learns the same slot three times',
        calls: [learn(1, write('a')), learn(1, write('a')), learn(2, read('c2')), learn(1, write('a'))],
        results: [ok(), ok('a')],
        because: 'A slot is executed once, even if its decision arrives twice.',
      }),
      executedRow({
        name: 'some slots hold no-ops',
        calls: [learn(1, noop), learn(2, write('a')), learn(3, noop), learn(4, noop), learn(5, read('c2'))],
        results: [undefined, ok(), undefined, undefined, ok('a')],
        because: 'A no-op changes nothing, but occupies a slot like any other command.',
      }),
    ],
  }));

test('executes a request once, even if it is chosen in several slots', async () => {
  // A duplicate must not be executed, and a new request must not be mistaken for one.
  await table<ReplicaState>({
    rule: multiPaxosRules.once,
    rows: [
      executedRow({
        name: 'the same request is chosen in two slots',
        tags: ['duplicate-request'],
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, swap('a', 'b', 'c1', 2)),
          learn(3, swap('a', 'b', 'c1', 2)),
          learn(4, read('c2')),
        ],
        results: [ok(), ok(), ok(), ok('b')],
        because: 'A duplicate request is not executed again. It returns the original result.',
      }),
      executedRow({
        name: "the same request is chosen in two slots, with another client's request between them",
        tags: ['duplicate-request'],
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, write('b', 'c2', 1)),
          learn(3, write('a', 'c1', 1)),
          learn(4, read('c3')),
        ],
        results: [ok(), ok(), ok(), ok('b')],
        because: "Executing the retry would overwrite the other client's later change.",
      }),
      executedRow({
        name: 'a request that fails is chosen in two slots',
        tags: ['failed-request'],
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, swap('b', 'c', 'c2', 1)),
          learn(3, write('b', 'c1', 2)),
          learn(4, swap('b', 'c', 'c2', 1)),
          learn(5, read('c3')),
        ],
        results: [ok(), { ok: false }, ok(), { ok: false }, ok('b')],
        because: 'A retry of a failed request returns the original failure.',
      }),
      executedRow({
        name: "a duplicate of a client's older request is chosen after its newer request",
        tags: ['duplicate-request'],
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, write('b', 'c1', 2)),
          learn(3, write('a', 'c1', 1)),
          learn(4, read('c2')),
        ],
        results: [ok(), ok(), undefined, ok('b')],
        because: "Request 1 must be executed in slot 1, and not again after the client's request 2.",
      }),
      executedRow({
        name: "duplicates of a client's older request and then of its latest request are chosen",
        tags: ['duplicate-request'],
        calls: [
          write('a', 'c1', 1),
          swap('a', 'b', 'c1', 2),
          write('a', 'c1', 1),
          swap('a', 'b', 'c1', 2),
          read('c2'),
        ].map((command, i) => learn(i + 1, command)),
        results: [ok(), ok(), undefined, ok(), ok('b')],
        because:
          'The late duplicate of request 1 must not change the session. The session must keep request 2 ' +
          'and its result.',
      }),
      executedRow({
        name: 'a client sends seq 9 and then seq 10',
        calls: [learn(1, write('a', 'c1', 9)), learn(2, write('b', 'c1', 10)), learn(3, read('c2'))],
        results: [ok(), ok(), ok('b')],
        because: 'seq 10 is higher than seq 9, so this is a new request.',
      }),
      executedRow({
        name: 'two clients use the same seq',
        calls: [learn(1, write('a', 'c1', 1)), learn(2, write('b', 'c2', 1)), learn(3, read('c3', 1))],
        results: [ok(), ok(), ok('b')],
        because: 'Sequence numbers are per client.',
      }),
      executedRow({
        name: 'two commands have no clientId and no seq',
        calls: [learn(1, { op: 'put', key: 'x', value: 'a' }), learn(2, { op: 'get', key: 'x' })],
        results: [ok(), ok('a')],
        because: 'A command without clientId and seq is never a duplicate.',
      }),
      executedRow({
        name: 'request 11 of c1, and request 1 of c11',
        calls: [learn(1, write('a', 'c1', 11)), learn(2, write('b', 'c11', 1)), learn(3, read('c3'))],
        results: [ok(), ok(), ok('b')],
        because: 'These are different requests, even though clientId and seq look the same when concatenated.',
      }),
      executedRow({
        name: 'a client sends the same command twice, with different seq values',
        calls: [
          learn(1, write('a', 'c1', 1)),
          learn(2, write('b', 'c2', 1)),
          learn(3, write('a', 'c1', 2)),
          learn(4, read('c3')),
        ],
        results: [ok(), ok(), ok(), ok('a')],
        because: 'These are two different requests, so both must be executed.',
      }),
    ],
  });
  // Random logs with retries, learned in any order. They call only `learn`, because `onBallot` is a later step.
  await sample(executionTarget(ordinaryClients, 1, { seesBallots: false }), 8);
});

test('learns a value only when a majority accepts it under one ballot', async () => {
  // Which votes make a majority, and what a follower may learn from a decide message.
  await runLearningTables([]);
  // The peers vote for the proposals of a new leader, so it must get through every reported slot.
  await table({ rule: multiPaxosRules.slotChoice, rows: await takeoverRows(takeoverRow) });
  // Once the earlier slots are chosen, each new command must take the next one, without another prepare.
  const firstAttempt = await startBallot(highPromise);
  const threeChosen = await startBallotAfterSlot(3);
  await table({
    rule: multiPaxosRules.phase1Once,
    rows: await Promise.all([
      skipPhase1Row({
        name: 'a new leader gets its first command',
        attempt: firstAttempt,
        commands: [a],
        because: 'The promises already cover slot 1, so the leader can propose the command there immediately.',
      }),
      skipPhase1Row({
        name: 'three commands, one after the other',
        attempt: firstAttempt,
        commands: [a, b, c],
        because:
          'The promises cover all slots. Each command takes the next slot and needs only one round of accept ' +
          'requests.',
      }),
      skipPhase1Row({
        name: "S2's promise reported slots 1 and 2",
        attempt: firstAttempt,
        votes: { S2: [slotVote(1, ballot1, a), slotVote(2, ballot1, b)] },
        open: [a, b],
        commands: [c],
        because: 'Slots 1 and 2 are taken: a new command goes after them.',
      }),
      skipPhase1Row({
        name: 'slots 1 to 3 are known to be chosen',
        attempt: threeChosen,
        commands: [b, c],
        because: 'The first free slot is 4.',
      }),
    ]),
  });
  const attempt = await startBallot({}, fiveServers);
  // A vote must not get lost while another is being handled.
  await table<ReplicaState>({
    rule: multiPaxosRules.underItsBallot,
    rows: [
      {
        name: 'the votes of two of the four peers arrive at once',
        ...setupOf(attempt),
        calls: [
          ...electionCalls(attempt),
          proposeCommand(a),
          overlapping(accepted('S2', attempt.n, 1, a)),
          accepted('S3', attempt.n, 1, a),
        ],
        check: learnsExactly(1, a),
        because:
          "Both votes count, even if one arrives during an await. With the leader's own vote, they make a majority.",
      },
    ],
  });
  // A promise must not fall when `onDecide` resumes after an await. A leader may send no decide messages, though.
  const [decide] = await decisionsOf(await startBallot(), [], [a]);
  if (decide)
    await table({
      rule: multiPaxosRules.acceptance,
      rows: [
        overtakenByPrepareRow({
          name: 'a decide message and a higher prepare arrive at once',
          call: deliverDecide(decide),
        }),
      ],
    });
  // Slot 2 is chosen before slot 1. That cannot happen if the leader holds slot 2 back until slot 1 is chosen.
  const rule = multiPaxosRules.underItsBallot;
  const twoCommands = [...electionCalls(attempt), proposeCommand(a), proposeCommand(b)];
  const sent = acceptsOf(await results<ReplicaState>({ ...setupOf(attempt), calls: twoCommands, rule }));
  if (!sent.some(({ message }) => message.slot === 2)) return;
  const votesFor = (slot: Slot, v: Command): readonly Call[] =>
    ['S2', 'S3'].map((from) => accepted(from, attempt.n, slot, v));
  await table<ReplicaState>({
    rule,
    rows: [
      {
        name: 'two of the four peers accept slot 2, and then slot 1',
        ...setupOf(attempt),
        calls: [...twoCommands, ...votesFor(2, b), ...votesFor(1, a)],
        leaves: { lastApplied: 2 },
        because:
          'Both slots have a majority. The vote that chooses slot 1 also fills the gap, so the leader must execute both.',
      },
    ],
  });
});

test('resends and announces only safe values with a heartbeat', async () => {
  // The rows on majorities and decide messages again, with a heartbeat that may announce chosen slots.
  await runLearningTables([heartbeat]);
  const firstAttempt = await startBallot(highPromise);
  // S1 proposed "a" in slot 1, but another leader has since had "b" chosen there.
  const deposed = await startBallot(highPromise, threeServers, [
    ...electionCalls(firstAttempt),
    proposeCommand(a),
    prepare(highBallot),
    learn(1, b),
  ]);
  // A heartbeat may resend only the current ballot's proposals, unchanged.
  await table<ReplicaState>({
    rule: multiPaxosRules.oneValuePerSlot,
    rows: [
      {
        name: 'the server becomes leader again, and a different value was chosen in the slot that it left open',
        ...setupOf(deposed),
        calls: [...electionCalls(deposed, { S2: [slotVote(1, highBallot, b)] }), heartbeat],
        check: keepsChosenInSlot1(deposed.n, b),
        because:
          '"b" is chosen in slot 1. The leader must propose no other value there, even one that it proposed under its old ballot.',
      },
      {
        name: 'a proposal has no vote from a peer after three heartbeats',
        ...setupOf(firstAttempt),
        calls: [...electionCalls(firstAttempt), proposeCommand(a), heartbeat, heartbeat, heartbeat],
        check: requestsOnly({ n: firstAttempt.n, slot: 1, v: a }),
        because: 'A resent accept request has the same ballot, slot and value as the first.',
      },
      {
        name: "during a heartbeat, a newer leader's accept request arrives for the slot of a pending proposal",
        ...setupOf(firstAttempt),
        calls: [...electionCalls(firstAttempt), proposeCommand(a), overlapping(heartbeat), accept(highBallot, 1, b)],
        check: proposesOneValuePerSlot({ blames: 'v' }),
        because: 'A slot must not get two values under one ballot. state.accepted may change during an await.',
      },
    ],
  });
});
