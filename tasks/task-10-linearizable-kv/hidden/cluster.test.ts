// Runs the learner's servers and clients in a cluster with faults. The clients' history must be linearizable (LIN), and
// so must the servers' replies to requests that a scenario hands them directly (SERVER-LIN). A request with a definite
// error must never take effect (DEFINITE), and a client may report only what it knows (OUTCOME). The remaining
// `checkers` are the invariants of tasks 1 to 9.

import { allHoldEntry1, idleRuns, inOrder, logOf, outlastingRuns, repeatedRoles } from '#harness/suite';
import { simulate, simulateAll, simulationOf, sizedRuns, test } from '#harness/suite';
import { ask, connect, crash, heal, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { NodeId } from '#tasks/task-10-linearizable-kv';
import { casOp, mixedOperation, readOp, serverIds, writeOp } from './calls.ts';
import { deposedDuringRound, leaseScenarios, outdatedConfirmation } from './direct-read-scenarios.ts';
import { readsAfterRestart, readWithBareMajority, rejectedConfirmation } from './direct-read-scenarios.ts';
import { requestInMinority, simulateDirectly, slowLeaderClockRates } from './direct-read-scenarios.ts';
import { becomes, begins, crashes, finishes, receives, receivesReply } from './event-checks.ts';
import { sends, successFor, undelivered } from './event-checks.ts';
import { changesOfLeader, laggingServers, leaseAtFollower } from './every-server-scenarios.ts';
import { space } from './fuzz.ts';
import { deposedThenLeaderless, deposedThenRetried, duplicatedErrors, duplicatedResult } from './retry-scenarios.ts';
import { failover, overwrittenBeforeRetry, resultLostThenRejected, resultLostThenSilence } from './retry-scenarios.ts';
import { twoResultsAtOnce, writeAfterLostResult } from './retry-scenarios.ts';
import { checkers, clientCheckers, dropRepliesToC1, elect, LEASE_EXPIRY_MS, takeOver } from './scenarios.ts';
import { sizes } from './sizes.ts';
import { askReads, askWrites, deposedWithPendingCommand, deposeS1WithoutTellingS2 } from './timed-scenarios.ts';
import { earliestTakeover, FAILOVER_MS, fixedDelay, GIVE_UP_MS, healAll, lateConfirmation } from './timed-scenarios.ts';
import { lateReply, LEADERLESS_MS, leaderLost, OPERATION_MS, partition, sendOnceToS2 } from './timed-scenarios.ts';
import { startWithBothClients, startWithC1, timedCluster, untilProgress } from './timed-scenarios.ts';

// The scripts in this file wait for fixed times, so their situations state only what every design reaches. The scenarios
// of direct-read-scenarios.ts and retry-scenarios.ts follow them, and reach the rest with any client. Where a script
// states no situation, its comment refers to the scenario that does.

test('never serves a stale read from a partitioned server', async () => {
  // Two clients read in quick succession from a leader that does not know it has been replaced.
  await simulate({
    scenario: {
      ...timedCluster,
      clients: 3,
      name: 'the leader is partitioned, and a new leader commits a write; two clients read from the old leader',
      situations: [
        inOrder('S1 got a read after S2 had taken over', becomes('S2', 'leader'), receives('S1', 'C1', readOp('x'))),
      ],
      script: [
        ...startWithBothClients,
        ask('C3', readOp('x')),
        wait(OPERATION_MS),
        partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'], C3: ['S1'] }),
        ...takeOver('S2'),
        ask('C2', writeOp('x', 1)),
        wait(FAILOVER_MS),
        ask('C1', readOp('x')),
        wait(5),
        ask('C3', readOp('x')),
        wait(FAILOVER_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // A follower that reads its own state machine returns the old value.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'a partitioned follower misses a write; a client reads from that follower',
      situations: [
        inOrder(
          'the write was executed before the read began',
          successFor('C2', writeOp('x', 1)),
          begins('C1', readOp('x')),
        ),
      ],
      script: [
        ...startWithBothClients,
        partition([['S1', 'S2'], ['S3']], { C1: ['S3'], C2: ['S1', 'S2'] }),
        ask('C2', writeOp('x', 1)),
        wait(FAILOVER_MS),
        ask('C1', readOp('x')),
        wait(FAILOVER_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // Catches a leader that replies from local state because the operation seems to change nothing. Such a reply is a
  // stale read.
  for (const operation of [writeOp('x', 0), casOp('x', 1, 2)])
    await simulate({
      scenario: {
        ...timedCluster,
        name:
          `the leader is partitioned, and a new leader commits a write; the old leader gets a ${operation.type} that ` +
          'would not change its stale state',
        situations: [
          inOrder('the operation began after S2 had taken over', becomes('S2', 'leader'), begins('C1', operation)),
        ],
        script: [
          ...startWithBothClients,
          partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
          ...takeOver('S2'),
          ask('C2', writeOp('x', 1)),
          wait(FAILOVER_MS),
          ask('C1', operation),
          wait(OPERATION_MS),
          ask('C2', readOp('x')),
          wait(OPERATION_MS),
          ...healAll,
        ],
      },
      checkers,
      seeds: 1,
    });
  // The old leader and one follower are a minority of five, so neither may answer from its own state.
  await simulateDirectly(
    ...[readOp('x'), writeOp('x', 0), casOp('x', 1, 2)].map((operation) => requestInMinority('S1', operation)),
    requestInMinority('S2', readOp('x')),
  );
  // A follower of the current leader gets reads before it has received or applied the last write.
  await simulateDirectly(...laggingServers);
});

test('confirms its leadership with a majority before it serves a read', async () => {
  // Replies that were sent before a read arrived must not confirm the leader for that read. See outdatedConfirmation.
  await simulate({ scenario: lateConfirmation(1), checkers, seeds: 1 });
  // Catches round numbers compared as strings, where round 9 sorts after round 10.
  await simulate({ scenario: lateConfirmation(8), checkers, seeds: 1 });
  // commitIndex is volatile, so after a full restart no server knows what is committed. Even once the new leader knows,
  // its state machine has to catch up.
  const readers: readonly NodeId[] = ['C2', 'C3', 'C4', 'C5'];
  await simulate({
    scenario: {
      ...timedCluster,
      // With six initial entries, the state machine lags just as the indices reach two digits. That catches indices
      // compared as strings.
      start: Object.fromEntries(serverIds.map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1) }])),
      clients: 5,
      network: fixedDelay,
      name: 'all servers restart, and clients read as soon as one of them leads',
      situations: [
        inOrder(
          'a read began after the write and the restart',
          successFor('C1', writeOp('x', 1)),
          crashes('S1'),
          begins('C2'),
        ),
      ],
      script: [
        ...startWithC1,
        note('the readers reach S1 alone, and find it'),
        partition([serverIds], Object.fromEntries(readers.map((client) => [client, ['S1']]))),
        ...askReads(...readers),
        wait(FAILOVER_MS),
        ask('C1', writeOp('x', 1)),
        wait(OPERATION_MS),
        ...serverIds.map(crash),
        ...serverIds.map(restart),
        wait(LEASE_EXPIRY_MS),
        note('S1 leads again, and its machine is slow'),
        { do: 'slow-machine', node: 'S1', byMs: 20 },
        ...elect('S1', 3),
        ...askReads('C2', 'C3'),
        wait(12),
        ...askReads('C4', 'C5'),
        wait(FAILOVER_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // Tests solutions that confirm leadership for several reads in one round. The second read's round may start after S1
  // has become a follower. If S1 still sent it, its uncommitted entry could overwrite the new leader's entry at S3.
  await simulate({
    scenario: {
      ...timedCluster,
      clients: 3,
      network: fixedDelay,
      name: 'the leader sees a higher term while two reads are pending',
      situations: [
        inOrder(
          'S1 stepped down after the reads began',
          becomes('S2', 'leader'),
          begins('C3'),
          becomes('S1', 'follower'),
        ),
      ],
      script: [
        ...startWithBothClients,
        ...askReads('C3'),
        wait(OPERATION_MS),
        note('S1 is cut off with all clients, and appends a write; S2 takes over'),
        partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S1'], C3: ['S1'] }),
        ask('C1', writeOp('x', 1)),
        ...takeOver('S2'),
        ...askReads('C2', 'C3'),
        wait(5),
        note('S1 reaches S3 again, and not S2'),
        partition([
          ['S1', 'S3'],
          ['S2', 'S3'],
        ]),
        wait(FAILOVER_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // The same cases with direct requests. In addition, a rejection must not count as a confirmation, and a retry of the
  // confirmed read must not release a later read.
  await simulateDirectly(
    outdatedConfirmation(0),
    outdatedConfirmation(8),
    rejectedConfirmation,
    deposedDuringRound,
    readsAfterRestart,
    outdatedConfirmation(0, { isRetried: true }),
  );
  // A majority must be enough: the leader has to answer a read while one of its two followers is down.
  await simulateDirectly(readWithBareMajority);
  // Reads reach a follower of the new leader, a follower of the old one, and a single server that has restarted.
  await simulateDirectly(...changesOfLeader);
});

test("serves no stale read when the servers' clocks run at different speeds", async () => {
  // A lease must allow for clock drift. For this script and the next two, see leaseScenarios.
  await simulate({
    scenario: {
      ...timedCluster,
      network: fixedDelay,
      clockRates: slowLeaderClockRates,
      name: "the leader's clock is slow and the other clocks are fast; the leader is partitioned right after a read",
      script: [
        ...startWithC1,
        partition([serverIds], { C1: ['S1'] }),
        ask('C1', readOp('x')),
        wait(6),
        ...earliestTakeover,
      ],
    },
    checkers,
    seeds: 1,
  });
  // A lease must count from when the leader sent its messages, and not from when the replies arrived.
  await simulate({
    scenario: {
      ...timedCluster,
      network: fixedDelay,
      clockRates: slowLeaderClockRates,
      name: 'the replies that confirm the leader arrive much later than they were sent',
      script: [
        ...startWithC1,
        partition([serverIds], { C1: ['S1'] }),
        ...hold(['S2', 'S3'], ['S1']),
        ask('C1', readOp('x')),
        wait(6),
        note('S2 and S3 have answered; nothing from S1 reaches them any more'),
        {
          do: 'cut',
          links: [
            ['S1', 'S2'],
            ['S1', 'S3'],
          ],
        },
        wait(60),
        release,
        wait(4),
        partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
        wait(70),
        timeout('S2', 'election'),
        wait(12),
        ask('C2', writeOp('x', 1)),
        wait(14),
        ask('C1', readOp('x')),
        wait(OPERATION_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // The solution may grant or deny this vote. If it grants it, S1 must not rely on a lease.
  await simulate({
    scenario: {
      ...timedCluster,
      network: fixedDelay,
      name: 'S3 loses contact with the leader and requests a vote from S2, which has just confirmed that leader',
      script: [
        ...startWithC1,
        partition(
          [
            ['S1', 'S2'],
            ['S2', 'S3'],
          ],
          { C1: ['S1'] },
        ),
        wait(LEASE_EXPIRY_MS),
        ask('C1', readOp('x')),
        wait(6),
        partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
        timeout('S3', 'election'),
        wait(12),
        ask('C2', writeOp('x', 1)),
        wait(55),
        ask('C1', readOp('x')),
        wait(OPERATION_MS),
        ...healAll,
      ],
    },
    checkers,
    seeds: 1,
  });
  // With direct requests, S3 takes over as early as the solution's voters allow, and S1 gets reads right afterwards.
  await simulateDirectly(...leaseScenarios);
  // Likewise, but the reads go to a follower of the old leader.
  await simulateDirectly(leaseAtFollower);
});

test('does not report failure for a command that may still commit', async () => {
  // A leader that steps down cannot know whether its entries will commit. Here a later leader commits them.
  for (const operation of [writeOp('x', 1), casOp('x', 0, 1)])
    await simulate({ scenario: deposedWithPendingCommand(operation), checkers: clientCheckers, seeds: 1 });
  // If servers forward requests, C1 reaches the leader through S2. S1 commits the write, but its reply to S2 is lost.
  // See the next script.
  await simulate({
    scenario: {
      ...timedCluster,
      name: "the leader's replies to a forwarding follower are lost; the leader commits the request and crashes",
      script: [
        ...startWithBothClients,
        partition([serverIds], { C1: ['S2', 'S3'] }),
        ask('C1', readOp('x')),
        wait(FAILOVER_MS),
        {
          do: 'cut',
          links: [
            ['C1', 'S1'],
            ['S1', 'C1'],
            ['C1', 'S3'],
            ['S1', 'S2'],
          ],
        },
        ask('C1', writeOp('x', 1)),
        wait(60),
        crash('S1'),
        restart('S1'),
        heal,
        note('S1 has forgotten who asked; nobody leads'),
        wait(LEADERLESS_MS),
        ...takeOver('S3'),
        ask('C2', readOp('x')),
        wait(OPERATION_MS),
        ...healAll,
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // Likewise, but the client sends once and trusts the reply, as Maelstrom's clients do. The solution's own client
  // might never trust a rejection, which would hide a wrong one.
  await simulate({
    scenario: {
      ...allHoldEntry1(serverIds),
      clients: 2,
      name: "a client sends one request to a follower; if the follower forwards it, the leader's reply is lost",
      situations: [inOrder('S2 got the request before S1 crashed', receives('S2', 'C2'), crashes('S1'))],
      script: [
        ...startWithC1,
        { do: 'cut', links: [['S1', 'S2']] },
        sendOnceToS2,
        wait(60),
        crash('S1'),
        wait(LEADERLESS_MS),
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // The rejection of a forwarded request is not definite, because a duplicate may still be executed.
  await simulate({
    scenario: {
      ...timedCluster,
      network: { duplication: 1, lateMsMax: 3 * GIVE_UP_MS },
      name:
        'a follower may forward a write to a former leader, which rejects it; a duplicate arrives when that server ' +
        'leads again',
      situations: [
        inOrder(
          "the write began between S1's two terms as leader",
          becomes('S1', 'follower'),
          begins('C1', writeOp('x', 1)),
          becomes('S1', 'leader'),
        ),
      ],
      script: [
        ...deposeS1WithoutTellingS2,
        ask('C1', writeOp('x', 1)),
        wait(GIVE_UP_MS),
        heal,
        ...takeOver('S1'),
        wait(2 * GIVE_UP_MS),
        ask('C2', readOp('x')),
        wait(OPERATION_MS),
        ...healAll,
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // Likewise, but the client sends once, since a retry would get the write executed anyway.
  await simulate({
    scenario: {
      ...allHoldEntry1(serverIds),
      clients: 2,
      network: { duplication: 1, lateMsMax: GIVE_UP_MS },
      name: 'a client sends one request to a follower; a forwarded copy is rejected, but its duplicate reaches a leader',
      situations: [
        inOrder(
          "S2 got the request between S1's two terms as leader",
          becomes('S1', 'follower'),
          receives('S2', 'C2'),
          becomes('S1', 'leader'),
        ),
      ],
      script: [...deposeS1WithoutTellingS2, sendOnceToS2, wait(60), heal, ...takeOver('S1'), wait(GIVE_UP_MS)],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // The first case again, with faults that follow the client's own events instead of fixed times.
  await simulate({ scenario: deposedThenLeaderless, checkers: clientCheckers, seeds: 1 });
});

test('executes an operation once, even if the client retries', async () => {
  // C2 sets x back to 0 before a reply gets through, so the reads would show a second execution.
  for (const operation of [writeOp('x', 1), casOp('x', 0, 1)])
    await simulate({
      scenario: {
        ...timedCluster,
        name: `the reply to a ${operation.type} is lost, and the client retries after another client has written`,
        situations: [
          inOrder(
            'C1 retried after a reply was lost and C2 had begun to write',
            undelivered('C1'),
            begins('C2', writeOp('x', 0)),
            sends('C1'),
          ),
        ],
        script: [
          ...startWithBothClients,
          dropRepliesToC1,
          ask('C1', operation),
          wait(40),
          ask('C2', readOp('x')),
          wait(40),
          ask('C2', writeOp('x', 0)),
          wait(40),
          note('from here on C1 gets its replies'),
          heal,
          wait(1000),
          ask('C2', readOp('x')),
          wait(OPERATION_MS),
          ask('C1', readOp('x')),
          wait(OPERATION_MS),
        ],
      },
      checkers: clientCheckers,
      seeds: 2,
    });
  // No other client writes. A second execution would fail, because the first has changed the value. See
  // overwrittenBeforeRetry.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'the reply to a cas is lost, and the client retries',
      script: [
        ...startWithBothClients,
        dropRepliesToC1,
        ask('C1', casOp('x', 0, 1)),
        wait(60),
        heal,
        wait(1000),
        ask('C2', readOp('x')),
        wait(OPERATION_MS),
      ],
    },
    checkers: clientCheckers,
    seeds: 2,
  });
  // The retry reaches a new leader, whose log already holds the first attempt.
  await simulate({ scenario: deposedWithPendingCommand(casOp('x', 0, 1), 50), checkers: clientCheckers, seeds: 1 });
  // Catches a client that awaits between receiving a reply and completing the operation, and so completes it once per
  // reply.
  await simulate({
    scenario: {
      ...timedCluster,
      name: "the replies to several attempts of a write arrive at once, and the client's disk is slow",
      situations: [
        inOrder(
          'two attempts succeeded before C1 got a reply',
          successFor('C1', writeOp('x', 1)),
          successFor('C1', writeOp('x', 1)),
          receivesReply('C1'),
          finishes('C1'),
        ),
      ],
      script: [
        ...startWithBothClients,
        ...hold(serverIds, ['C1']),
        ask('C1', writeOp('x', 1)),
        wait(FAILOVER_MS),
        slowDisk('C1', 20),
        release,
        wait(30),
        ask('C1', readOp('x')),
        wait(OPERATION_MS),
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // The reply to an earlier read must not complete the next one. The old leader crashes, so that it can't serve the
  // stale reads that step 6 is about.
  await simulate({ scenario: lateReply(crash('S1')), checkers: clientCheckers, seeds: 1 });
  // The same cases, with faults that follow the client's own events instead of fixed times.
  await simulateAll({
    scenarios: [
      overwrittenBeforeRetry(writeOp('x', 1)),
      overwrittenBeforeRetry(casOp('x', 0, 1)),
      deposedThenRetried,
      duplicatedResult,
      twoResultsAtOnce,
    ],
    checkers: clientCheckers,
    seeds: 1,
  });
});

test('does not report failure when an earlier attempt got no reply', async () => {
  // The leader commits the write and crashes before a reply gets through. The rejections that follow say nothing about
  // that attempt. See resultLostThenRejected.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'the first attempt gets no reply, and then the cluster has no leader',
      script: [
        ...startWithBothClients,
        dropRepliesToC1,
        ask('C1', writeOp('x', 1)),
        wait(100),
        crash('S1'),
        restart('S1'),
        heal,
        note('S1 has forgotten who asked; nobody leads'),
        wait(LEADERLESS_MS),
        ...takeOver('S2'),
        ask('C2', readOp('x')),
        wait(OPERATION_MS),
        ...healAll,
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // Likewise, but all servers restart right after the result is lost, whatever the client's timing.
  await simulate({ scenario: resultLostThenRejected, checkers: clientCheckers, seeds: 1 });
  // Errors arrive twice. A client must not report failure while one of its attempts is still under way.
  await simulateAll({ scenarios: [1, 2].map(duplicatedErrors), checkers: clientCheckers, seeds: 1 });
});

test('reports an operation as unknown when no reply arrives', async () => {
  // The write takes effect, so the client must not report failure.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'a write is submitted, and all replies are lost',
      situations: [inOrder('the result was lost', successFor('C1', writeOp('x', 1)), undelivered('C1'))],
      script: [
        ...startWithBothClients,
        dropRepliesToC1,
        ask('C1', writeOp('x', 1)),
        wait(GIVE_UP_MS),
        ask('C2', readOp('x')),
        wait(OPERATION_MS),
        heal,
        wait(1000),
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // The client sees the same silence, but nothing takes effect, so it must not report success.
  for (const operation of [writeOp('x', 1), casOp('x', 0, 1)])
    await simulate({
      scenario: {
        ...timedCluster,
        name: `a ${operation.type} reaches no server`,
        situations: [
          inOrder('C1 began the operation before C2 read', begins('C1', operation), successFor('C2', readOp('x'))),
        ],
        script: [
          ...startWithBothClients,
          partition([serverIds], { C1: [] }),
          ask('C1', operation),
          wait(GIVE_UP_MS),
          ask('C2', readOp('x')),
          wait(OPERATION_MS),
          heal,
          wait(1000),
        ],
      },
      checkers: clientCheckers,
      seeds: 1,
    });
  // The servers crash once the write is executed, and the run waits for the client to give up.
  await simulate({ scenario: resultLostThenSilence, checkers: clientCheckers, seeds: 1 });
  // The client's next write must take effect, and not pass for a retry of the one whose result was lost.
  await simulate({ scenario: writeAfterLostResult, checkers: clientCheckers, seeds: 1 });
});

test('makes progress with a majority and catches up after a partition', async () => {
  // S2 and S3 must apply entries of a new term without S1, and S1 must apply some too once the partition heals.
  await simulate({
    scenario: {
      ...timedCluster,
      name:
        'the leader and its client are partitioned; the others elect a new leader and commit enough writes for a ' +
        'snapshot',
      script: [
        ...startWithBothClients,
        partition([['S1'], ['S2', 'S3']], { C1: ['S1'], C2: ['S2', 'S3'] }),
        ask('C1', writeOp('x', 'lost or not')),
        { do: 'free-timers' },
        wait(1000),
        ...askWrites('C2', [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]),
        // C2 may spend all this time trying S1. `leaderLost` tests that clients fail over.
        untilProgress(
          ['S2', 'S3'],
          'S2 and S3 are a majority, so they must elect a leader and apply its entries without S1',
        ),
        heal,
        untilProgress(serverIds, 'every server must catch up once the partition heals'),
        ask('C2', writeOp('x', 'after')),
        wait(OPERATION_MS),
        crash('leader'),
        wait(500),
        ask('C2', casOp('x', 'after', 'later')),
        wait(3 * OPERATION_MS),
        restart('crashed'),
      ],
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // C1 must leave a leader that never replies.
  await simulate({
    scenario: leaderLost('the leader crashes and stays down; its client keeps sending writes', crash('S1')),
    checkers: clientCheckers,
    seeds: 1,
  });
  // C1 must also leave a leader that is up, but can't commit.
  await simulate({
    scenario: leaderLost(
      'the leader is partitioned from the other servers, but its client can still reach it',
      partition([['S1'], ['S2', 'S3']]),
    ),
    checkers: clientCheckers,
    seeds: 1,
  });
  // Catches a client that tries the next server after a timeout and follows every hint, and so loops between S1 and S2.
  await simulate({
    scenario: {
      ...leaderLost(
        'the leader and S2 are partitioned from the other three; S2 redirects clients to the old leader',
        connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
        'S3',
      ),
      ...allHoldEntry1([...serverIds, 'S4', 'S5']),
    },
    checkers: clientCheckers,
    seeds: 1,
  });
  // The runs above lose S1, which a client may never ask.
  await simulateAll({
    scenarios: [failover('S2', 'S3', 'S1'), failover('S3', 'S4', 'S2'), failover('S5', 'S1', 'S3')],
    checkers: clientCheckers,
    seeds: 1,
  });
});

test('stays linearizable despite crashes, partitions and message loss', async () => {
  // A late reply to an earlier read comes from a replaced leader that is still running.
  await simulate({ scenario: lateReply(partition([['S1'], ['S2', 'S3']], { C2: ['S2', 'S3'] })), checkers, seeds: 1 });
  // Random faults under a steady load.
  const randomFaults: Scenario = {
    name: 'five servers and four clients with lost, duplicated and late messages, crashes, pauses and partitions',
    servers: 5,
    clients: 4,
    network: { loss: 0.03, duplication: 0.05, late: 0.03 },
    machine: { workMsMin: 0, workMsMax: 3 },
    faults: {
      kinds: [
        'crash',
        'crash',
        'pause',
        'split',
        'isolate',
        'isolate',
        'one-way',
        'bridge',
        'flapping',
        'slow-disk',
        'slow-machine',
      ],
      episodes: 6,
      forMs: 2500,
    },
    workload: { everyMs: 100, command: mixedOperation },
    settleWithinMs: 20_000,
    mustAnswer: true,
  };
  await simulate({ scenario: randomFaults, checkers, seeds: 2 });
  // The same with clock drift, which a lease must allow for.
  await simulate({
    scenario: {
      ...randomFaults,
      name: 'five servers and four clients with random faults and clock drift',
      clockRates: { S1: 0.8, S2: 1.2, S3: 1, S4: 0.9, S5: 1.1 },
    },
    checkers,
    seeds: 2,
  });
  // A single server reboots, and its state machine takes up to 30 ms for a command.
  // Without this run, the test misses the mutant that turns a cas from a value to itself into a read.
  await simulate(simulationOf(space, { servers: 1, faults: ['reboot'], levels: ['erratic state machines'] }));
  // Two servers serve one client, and are cut off from each other at times.
  // Without this run, the test misses a mutant of L10-DEFINITE-FAIL.
  await simulate(simulationOf(space, { servers: 2, faults: ['isolate'], levels: ['one client'] }));
  // Every server must catch up, although no further request arrives.
  await simulateAll(idleRuns(space, { servers: 3, levels: ['one client'] }));
  // A write, a call of the state machine or a message is delayed until a later term.
  await simulateAll({ ...outlastingRuns(space), seeds: 2 });
  // The same servers lead several terms. A former leader gets reads, and bare majorities must answer retries.
  await simulate(repeatedRoles(space, { servers: 3, levels: ['one client'] }, 24));
  await simulate(repeatedRoles(space, { servers: 5, levels: ['one client'] }, 2));
  // Clusters of one to seven servers, with up to 130 requests and 130 entries that the leader has yet to apply.
  await simulateAll(sizedRuns(sizes));
});
