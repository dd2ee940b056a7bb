// Runs the learner's servers and clients in a cluster with faults. The clients' history must be linearizable (LIN), and
// so must the servers' replies to requests that a scenario hands them directly (SERVER-LIN). A request with a definite
// error must never take effect (DEFINITE), and a client may report only what it knows (OUTCOME). The remaining
// `checkers` are the invariants of tasks 1 to 9.

import { allHoldEntry1, idleRuns, inOrder, outlastingRuns, repeatedRoles, simulate, simulateAll } from '#harness/suite';
import { ask, crash, heal, note, restart, sizedRuns, test, wait } from '#harness/suite';
import { casOp, mixedOperation, readOp, serverIds, writeOp } from './calls.ts';
import { deposedDuringRound, leaseScenarios, outdatedConfirmation } from './direct-read-scenarios.ts';
import { readsAfterRestart, readWithBareMajority, rejectedConfirmation } from './direct-read-scenarios.ts';
import { requestInMinority, simulateDirectly, slowLeaderClockRates } from './direct-read-scenarios.ts';
import { becomes, begins, crashes, receives, sends, successFor, undelivered } from './event-checks.ts';
import { changesOfLeader, laggingServers, leaseAtFollower } from './every-server-scenarios.ts';
import { space } from './fuzz.ts';
import { deposedThenLeaderless, deposedThenRetried, duplicatedErrors, duplicatedResult } from './retry-scenarios.ts';
import { failover, overwrittenBeforeRetry, resultLostThenRejected, resultLostThenSilence } from './retry-scenarios.ts';
import { twoResultsAtOnce, writeAfterLostResult } from './retry-scenarios.ts';
import { checkers, clientCheckers, dropRepliesToC1, takeOver } from './scenarios.ts';
import { sizes } from './sizes.ts';
import { askWrites, deposeS1WithoutTellingS2, FAILOVER_MS, GIVE_UP_MS, healAll } from './timed-scenarios.ts';
import { LEADERLESS_MS, OPERATION_MS, partition, sendOnceToS2, startWithBothClients } from './timed-scenarios.ts';
import { startWithC1, timedCluster, untilProgress } from './timed-scenarios.ts';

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
  // The old leader and one follower are a minority of five, so neither may answer from its own state. That also holds
  // for a write or cas that would not change that state.
  await simulateDirectly(
    ...[readOp('x'), writeOp('x', 0), casOp('x', 1, 2)].map((operation) => requestInMinority('S1', operation)),
    requestInMinority('S2', readOp('x')),
  );
  // A follower of the current leader gets reads before it has received or applied the last write.
  await simulateDirectly(...laggingServers);
});

test('confirms its leadership with a majority before it serves a read', async () => {
  await simulateDirectly(
    // Replies that were sent before a read arrived must not confirm the leader for that read.
    outdatedConfirmation(0),
    // Catches round numbers compared as strings, where round 9 sorts after round 10.
    outdatedConfirmation(8),
    // A rejection must not count as a confirmation.
    rejectedConfirmation,
    // A server that has stepped down must not start the round for a pending read.
    deposedDuringRound,
    // After a restart, a new leader must find out what is committed, and apply it.
    readsAfterRestart,
    // A retry of the confirmed read must not release a later read.
    outdatedConfirmation(0, { isRetried: true }),
  );
  // A majority must be enough: the leader has to answer a read while one of its two followers is down.
  await simulateDirectly(readWithBareMajority);
  // Reads reach a follower of the new leader, a follower of the old one, and a single server that has restarted.
  await simulateDirectly(...changesOfLeader);
  // Code that answers nothing would pass the runs above.
  await simulate({
    scenario: { ...timedCluster, name: 'clients read and write without faults', script: startWithC1 },
    checkers,
    seeds: 1,
  });
});

test("serves no stale read when the servers' clocks run at different speeds", async () => {
  // S3 takes over as early as the solution's voters allow, and S1 gets reads right afterwards.
  await simulateDirectly(...leaseScenarios);
  // Likewise, but the reads go to a follower of the old leader.
  await simulateDirectly(leaseAtFollower);
  // Code that answers nothing would pass the runs above.
  const name = "clients read and write while the leader's clock is slow";
  await simulate({
    scenario: { ...timedCluster, name, clockRates: slowLeaderClockRates, script: startWithC1 },
    checkers,
    seeds: 1,
  });
});

test('does not report failure for a command that may still commit', async () => {
  // A leader that steps down cannot know whether its entries will commit. Here a later leader commits them.
  await simulate({ scenario: deposedThenLeaderless, checkers: clientCheckers, seeds: 1 });
  // If S2 forwards the write, S1 commits it, but its reply to S2 is lost. The client sends once and trusts the reply, as
  // Maelstrom's clients do. The solution's own client might never trust a rejection, which would hide a wrong one.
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
  // The rejection of a forwarded request is not definite, because a duplicate may still be executed. The client sends
  // once, since a retry would get the write executed anyway.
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
});

test('executes an operation once, even if the client retries', async () => {
  // C2 sets x back to 0 before a reply gets through, so the reads would show a second execution.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'the reply to a write is lost, and the client retries after another client has written',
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
        ask('C1', writeOp('x', 1)),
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
  await simulateAll({
    scenarios: [
      // The same for a cas, with faults that follow the client's own events instead of fixed times.
      overwrittenBeforeRetry,
      // The retry reaches a new leader, whose log already holds the first attempt.
      deposedThenRetried,
      // The reply to an earlier read must not complete the next one.
      duplicatedResult,
      // Two replies must not complete two operations.
      twoResultsAtOnce,
    ],
    checkers: clientCheckers,
    seeds: 1,
  });
});

test('does not report failure when an earlier attempt got no reply', async () => {
  // The rejections that follow a lost result say nothing about that attempt.
  await simulate({ scenario: resultLostThenRejected, checkers: clientCheckers, seeds: 1 });
  // Errors arrive twice. A client must not report failure while one of its attempts is still under way.
  await simulateAll({ scenarios: [1, 2].map(duplicatedErrors), checkers: clientCheckers, seeds: 1 });
});

test('reports an operation as unknown when no reply arrives', async () => {
  // The write takes effect, so the client must not report failure.
  await simulate({ scenario: resultLostThenSilence, checkers: clientCheckers, seeds: 1 });
  // The client sees the same silence, but nothing takes effect, so it must not report success.
  await simulate({
    scenario: {
      ...timedCluster,
      name: 'a write reaches no server',
      situations: [
        inOrder('C1 began the write before C2 read', begins('C1', writeOp('x', 1)), successFor('C2', readOp('x'))),
      ],
      script: [
        ...startWithBothClients,
        partition([serverIds], { C1: [] }),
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
        // C2 may spend all this time trying S1. `failover` tests that clients fail over.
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
  // C1 must leave a leader that never replies, although a follower keeps pointing to it. The roles vary, because a
  // client may ask the servers in any order.
  await simulateAll({
    scenarios: [
      failover('S1', 'S2', 'S3'),
      failover('S2', 'S3', 'S1'),
      failover('S3', 'S4', 'S2'),
      failover('S5', 'S1', 'S3'),
    ],
    checkers: clientCheckers,
    seeds: 1,
  });
});

test('stays linearizable despite crashes, partitions and message loss', async () => {
  // Random faults under a steady load, with clock drift, which a lease must allow for.
  await simulate({
    scenario: {
      name: 'five servers and four clients with random faults and clock drift',
      clockRates: { S1: 0.8, S2: 1.2, S3: 1, S4: 0.9, S5: 1.1 },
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
    },
    checkers,
    seeds: 2,
  });
  // Every server must catch up, although no further request arrives.
  await simulateAll(idleRuns(space, { servers: 3, levels: ['one client'] }));
  // A write, a call of the state machine or a message is delayed until a later term, or a former leader leads again.
  await simulateAll({ ...outlastingRuns(space), seeds: 2 });
  // The same servers lead several terms. A former leader gets reads, and bare majorities must answer retries.
  await simulate(repeatedRoles(space, { servers: 3, levels: ['one client'] }, 24));
  await simulate(repeatedRoles(space, { servers: 5, levels: ['one client'] }, 2));
  // Clusters of one to seven servers, with up to 130 requests and 130 entries that the leader has yet to apply.
  await simulateAll(sizedRuns(sizes));
});
