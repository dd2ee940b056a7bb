// Runs the learner's apply channel in a Raft cluster with slow state machines, which must delay neither commits nor
// heartbeats. Entries must be applied once and in order (APPLY-ORDER), and be the same on all servers (SMS). A retry
// must get its original result (RESULT), servers at the same lastApplied must have equal machines and sessions
// (REPLICAS), a successful reply must be true (ANSWER), and commitIndex must never decrease (COMMIT-MONO).

import { allHoldEntry1, idleRuns, outlastingRuns, raftRules, repeatedRoles, sample } from '#harness/suite';
import { changingGroups, simulate, simulateAll, sizedRuns, test } from '#harness/suite';
import { ask, connect, crash, expect, note, restart, wait } from '#harness/suite';
import type { ScriptStep } from '#harness/suite';
import { cas, fromClient, get, requestWithRetries, retriedRequests, set } from './calls.ts';
import { randomStepDown, space } from './fuzz.ts';
import { backlog, committed, crashInABatch, elect, haveApplied, largeCommits } from './scenarios.ts';
import { ROUND_TRIP_MS, slowMachines, threeServers, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

/** The most specific checkers for this task come first. */
const checkers = ['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER', 'COMMIT-MONO'] as const;
/** Step 1 has neither replies nor sessions, so a bug in those must not fail its tests. */
const applyCheckers = ['APPLY-ORDER', 'SMS', 'COMMIT-MONO'] as const;

test('applies slow commands without making Raft wait', async () => {
  // The commit keeps each state machine busy for two seconds. The followers must still confirm entry 8 at once.
  await simulate({
    scenario: {
      name: 'two followers receive entry 8 in a message that also commits seven entries',
      servers: 3,
      manualTimers: ['election'],
      start: backlog(6),
      script: [
        ...elect('S1', 2),
        wait(30),
        note('a command takes each machine 300 ms'),
        ...slowMachines(300),
        ask('S1', { command: set('x', 1) }),
        until(committed('S1', 7), 'S1 must commit entry 7 while it can reach every server', raftRules.commitment),
        ask('S1', { command: set('x', 2) }),
        wait(12),
        note('S2 and S3 have entry 8; they hear nothing more from S1, but S1 hears their answers'),
        {
          do: 'cut',
          links: [
            ['S1', 'S2'],
            ['S1', 'S3'],
          ],
        },
        wait(ROUND_TRIP_MS),
        note(`${ROUND_TRIP_MS} ms later their answers are here, or they have not left yet`),
        expect(
          committed('S1', 8),
          'S1 must commit entry 8 in one round trip, even while the state machines are busy',
          raftRules.offPath,
        ),
        connect(threeServers),
        haveApplied(threeServers, 8),
      ],
    },
    checkers: applyCheckers,
    seeds: 2,
  });
  // The backlog of committed entries grows with each command, and must not delay the next commit.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'commands arrive twenty times faster than the state machines can apply them',
      machine: { workMsMin: 200, workMsMax: 200 },
      script: [
        ...elect('S1', 2),
        wait(60),
        ...Array.from({ length: 9 }, (_, i): readonly ScriptStep[] => [
          ask('S1', { command: set('x', i) }),
          wait(10),
        ]).flat(),
        ask('S1', { command: set('y', 'y') }),
        wait(2 * ROUND_TRIP_MS),
        note(`${2 * ROUND_TRIP_MS} ms later`),
        expect(
          committed('S1', 11),
          'S1 must commit entry 11 without waiting for the state machines to apply earlier entries',
          raftRules.offPath,
        ),
      ],
      settleWithinMs: 6000,
    },
    checkers: applyCheckers,
    seeds: 1,
  });
  // Commands that run at the same time would finish out of order.
  await simulate({
    scenario: {
      name: 'seven entries are committed at once, and each takes a different time to apply',
      servers: 3,
      manualTimers: ['election'],
      start: backlog(6),
      machine: { workMsMin: 5, workMsMax: 70 },
      script: [...elect('S1', 2), wait(60), ask('S1', { command: set('x', 1) }), haveApplied(threeServers, 7)],
    },
    checkers: applyCheckers,
    seeds: 1,
  });
  // Forty entries commit at once while election timers are running, so a delayed heartbeat causes an election.
  for (const scenario of largeCommits) await simulate({ scenario, checkers: applyCheckers, seeds: 1 });
});

test('replies to clients that wait behind a long backlog', async () => {
  // Forty entries commit at once, and the two clients whose entries follow them must still get their replies.
  for (const scenario of largeCommits)
    await simulate({ scenario: { ...scenario, mustAnswer: true }, checkers: [...applyCheckers, 'ANSWER'], seeds: 1 });
});

test('executes each request once when the state machine is slow', async () => {
  // Separate heartbeats and replies advance commitIndex while the state machine is busy with requests and retries.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'new entries are committed while the state machines are busy with earlier entries',
      machine: { workMsMin: 20, workMsMax: 70 },
      script: [
        ...elect('S1', 2),
        wait(60),
        ...retriedRequests.flatMap((command, i) => [ask('S1', { command }), wait(5 + 8 * (i % 4))]),
        wait(800),
        note('once more, with S2 and then S1 paused for a while'),
        { do: 'pause', node: 'S2' },
        ...retriedRequests.slice(3).flatMap((command, i) => [ask('S1', { command }), wait(3 + 9 * (i % 3))]),
        { do: 'resume', node: 'S2' },
        wait(40),
        { do: 'pause', node: 'S1' },
        wait(120),
        { do: 'resume', node: 'S1' },
        wait(800),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers,
    seeds: 1,
  });
  // Catches code that resets its apply timer on every commit and so never applies under constant load.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1']),
      name: 'a single server gets a command every 4 ms for three seconds',
      disk: { writeMsMin: 1, writeMsMax: 1 },
      script: [
        ...elect('S1', 2),
        ...Array.from({ length: 750 }, (_, i) => [ask('S1', { command: set('x', i) }), wait(4)]).flat(),
        expect(
          [{ node: 'S1', field: 'lastApplied', atLeast: 2 }],
          'S1 must apply entry 2 even while new commands keep arriving',
          raftRules.applying,
        ),
      ],
    },
    checkers,
    seeds: 1,
  });
});

test('detects a retry that the client sends to a new leader', async () => {
  // The next leaders applied the request as followers, and must answer its retries with the stored result.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'the leader crashes after the commit but before the reply, and the client retries at the next leader',
      script: [
        ...elect('S1', 2),
        ask('S1', { command: set('x', 0) }),
        haveApplied(threeServers, 2),
        ...slowMachines(500, ['S1']),
        note('c1 asks S1, which commits the request and is gone before its machine has executed it'),
        ask('S1', { command: fromClient('c1', 1, cas('x', 0, 1)) }),
        until(
          [...committed('S2', 3), ...committed('S3', 3)],
          "S2 and S3 must learn that entry 3 is committed, even while S1's state machine is busy",
          raftRules.commitment,
        ),
        crash('S1'),
        ...elect('S2', 3),
        ask('S2', { command: fromClient('c2', 1, set('x', 0)) }),
        note('c1 asks again, at S2; x is 0 again by now'),
        ask('S2', { command: fromClient('c1', 1, cas('x', 0, 1)) }),
        ask('S2', { command: fromClient('c2', 2, get('x')) }),
        // A solution may reply to a retry without appending it to the log, so this index is only a lower bound.
        haveApplied(['S2', 'S3'], 5),
        wait(100),
        ...slowMachines(0, ['S1']),
        restart('S1'),
        haveApplied(threeServers, 5),
        wait(100),
        note('S3 leads; it has answered neither client before'),
        ...elect('S3', 4),
        ask('S3', { command: fromClient('c1', 1, cas('x', 0, 1)) }),
        ask('S3', { command: fromClient('c2', 2, get('x')) }),
        wait(100),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers,
    seeds: 1,
  });
});

test('rebuilds the same state if it crashes while applying entries', () =>
  simulate({ scenario: crashInABatch, checkers, seeds: 2 }));

test('replies to every client across leader changes', async () => {
  // S1 is deposed while clients wait for both committed and uncommitted entries.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'a leader steps down while its state machine is busy and clients are waiting, and is then re-elected',
      script: [
        ...elect('S1', 2),
        wait(60),
        note(
          'entries 2 and 3 are committed, and the machine of S1 takes 150 ms for each; entries 4 and 5 reach nobody',
        ),
        ...slowMachines(150, ['S1']),
        ask('S1', { command: fromClient('c1', 1, set('x', 1)) }),
        ask('S1', { command: fromClient('c2', 1, get('x')) }),
        until(
          [...committed('S1', 3), ...['S2', 'S3'].map((node) => ({ node, field: 'log.length', is: 3 }))],
          'S1 must replicate and commit entry 3, even if its state machine is busy',
          raftRules.commitment,
        ),
        connect(['S1'], ['S2', 'S3']),
        ask('S1', { command: fromClient('c1', 2, cas('x', 1, 2)) }),
        ask('S1', { command: fromClient('c3', 1, get('x')) }),
        wait(60),
        ...elect('S3', 3),
        ask('S3', { command: fromClient('c1', 2, cas('x', 1, 2)) }),
        ask('S3', { command: fromClient('c4', 1, set('x', 4)) }),
        haveApplied(['S2', 'S3'], 5),
        connect(threeServers),
        until(
          [{ node: 'S1', field: 'log.4.term', is: 3 }],
          'S1 must store entry 5 of term 3 once the partition heals',
          raftRules.replication,
        ),
        ...elect('S1', 4),
        ask('S1', { command: fromClient('c3', 1, get('x')) }),
        ask('S1', { command: fromClient('c1', 2, cas('x', 1, 2)) }),
        wait(300),
      ],
      settleWithinMs: 4000,
      mustAnswer: true,
    },
    checkers,
    seeds: 1,
  });
  // A leader steps down at a random point while it applies entries, and the next one replaces the uncommitted ones.
  await sample(randomStepDown, 5);
});

test('keeps state and sessions identical through crashes and partitions', async () => {
  // Random faults under a steady load of requests and retries.
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes, pauses, partitions, slow state machines and client retries',
      servers: 5,
      network: { loss: 0.03, duplication: 0.1, late: 0.05 },
      machine: { workMsMin: 0, workMsMax: 20 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'slow-disk', 'slow-machine', 'slow-machine'],
        episodes: 4,
        forMs: 1600,
      },
      workload: { everyMs: 35, command: requestWithRetries },
      settleWithinMs: 10_000,
      mustAnswer: true,
    },
    checkers,
    seeds: 1,
  });
  // Every server must apply the last commit, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message, a timer or the execution of a command is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 20));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 3));
  // Clusters of one and three servers, with bursts of up to 130 commands, and up to 1,100 entries before a retry.
  await simulateAll(sizedRuns(sizes));
});
