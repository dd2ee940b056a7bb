// Runs the learner's elections in a Raft cluster. A server may vote once per term (ONE-VOTE), a term may have only one
// leader (ES), and a reply must wait until the state is on disk (DUR). Every later leader must have each committed
// entry (LC), and no two servers may apply different entries at one index (SMS).

import { allHoldEntry1, idleRuns, inOrder, logOf, outlastingRuns, put, raftRules, sample } from '#harness/suite';
import { repeatedRoles, simulate, simulateAll, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, changingGroups, connect, crash, expect, slowDisk, timeout, wait } from '#harness/suite';
import { usesPreVote } from './design-checks.ts';
import { electionCalls, space } from './fuzz.ts';
import { duplicatedVotes, evenSplit, replyThenNewLeader, staleVotes } from './rival-scenarios.ts';
import { clusterInTerm, crashWhileVoting, electS1AndCommit, fiveServers, ownVoteNotPersisted } from './scenarios.ts';
import { requestVoteFromS2, s3CampaignsAgain, threeServers, untilLeader, votesAndWaits } from './scenarios.ts';
import { sizes } from './sizes.ts';
import { checkTimers, preVoteTimerScenarios } from './timer-scenarios.ts';

test('elects a leader when all logs are equal', async () => {
  const checkers = ['ONE-VOTE', 'ES', 'LC', 'SMS'] as const;
  // Empty logs are as up-to-date as each other, so the very first election must succeed.
  await simulate({
    scenario: {
      name: 'three new servers with empty logs',
      servers: 3,
      manualTimers: ['election'],
      script: electS1AndCommit(threeServers, 1),
    },
    checkers,
    seeds: 1,
  });
  // A voter that demands a strictly newer log would elect nobody.
  await simulate({
    scenario: {
      ...clusterInTerm(fiveServers, 1, 3),
      name: 'five servers with equal logs',
      script: electS1AndCommit(fiveServers, 4),
    },
    checkers,
    seeds: 1,
  });
  // No script fires the timers, so the solution's own timeouts must produce a leader.
  await simulate({
    scenario: { name: 'five new servers with running election timers', servers: 5, settleWithinMs: 10_000 },
    checkers,
    seeds: 2,
  });
});

test('never elects two leaders in the same term', async () => {
  await simulateAll({
    scenarios: [
      // A duplicate, half of the servers or a vote of an earlier term must not make a majority.
      duplicatedVotes,
      evenSplit,
      staleVotes,
      // A candidate gets a reply just before it hears from the leader of a higher term.
      replyThenNewLeader('a vote', []),
      replyThenNewLeader('a rejection with term 3', requestVoteFromS2('S3', 3)),
    ],
    checkers: ['ES', 'ONE-VOTE'],
    seeds: 2,
  });
});

test('keeps its vote through crashes and slow disk writes', async () => {
  await simulateAll({
    scenarios: [
      // A candidate's vote for itself must survive a crash. The unit tests can't check that in a solution with PreVote.
      ownVoteNotPersisted,
      // S2 crashes at several points while it votes. If it has granted its vote, it must not grant a second one.
      ...[1, 2, 3].map(crashWhileVoting),
    ],
    checkers: ['DUR', 'ES', 'ONE-VOTE'],
    seeds: 1,
  });
  // Catches code that awaits between comparing the logs and adopting the candidate's term, and acknowledges a new entry
  // during that await.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      network: { delayMsMax: 2 },
      name: 'S2 has a slow disk; it gets a RequestVote, and a new entry right after that',
      situations: [
        inOrder(
          'the entry arrived during the write for the RequestVote',
          { node: 'S2', event: { from: 'S3', message: { type: 'RequestVote' } } },
          { node: 'S2', event: { from: 'S1', message: { entries: { length: 1 } } }, isWriting: true },
        ),
      ],
      script: [
        timeout('S1', 'election'),
        untilLeader('S1'),
        wait(100),
        connect(['S2', 'S3']),
        wait(200),
        slowDisk('S2', 20),
        timeout('S3', 'election'),
        wait(12),
        connect(['S1', 'S2'], ['S2', 'S3']),
        ask('S1', put('x')),
        wait(300),
      ],
    },
    checkers: ['LC'],
    seeds: 2,
  });
});

test('does not reset the election timer when it rejects a vote request', async () => {
  // If each rejected request restarted S2's timer, the only server that can win would never campaign.
  await simulate({
    scenario: {
      name: "S1 is down; S3's log is too short to win, but S3 keeps requesting S2's vote",
      servers: 3,
      start: {
        S1: { currentTerm: 2, log: logOf(1, 2) },
        S2: { currentTerm: 2, log: logOf(1, 2) },
        S3: { currentTerm: 1, log: logOf(1) },
      },
      script: [
        crash('S1'),
        ...Array.from({ length: 40 }, () => s3CampaignsAgain).flat(),
        expect(
          [{ node: 'S2', field: 'log.length', atLeast: 3 }],
          'S2 must win an election and append a command, even while S3 keeps requesting its vote',
          raftRules.electionTimer,
        ),
      ],
    },
    checkers: ['ES', 'LC'],
    seeds: 1,
  });
  // Eight isolated servers reject a request, in one run for each reason, and must still time out on schedule.
  await checkTimers(([_grant, ...rejections]) => rejections);
  // With PreVote, a timeout shows only in a server's requests, so such a solution needs other scenarios.
  if (await usesPreVote()) await simulateAll({ scenarios: preVoteTimerScenarios, checkers: ['ES'], seeds: 1 });
});

test('resets the election timer when it grants a vote', async () => {
  await simulateAll({
    scenarios: [
      // S2 must give the candidate that it has voted for time to win.
      votesAndWaits("S1 is down; S3 requests S2's vote, and then S2 gets no more messages", 1, [
        timeout('S3', 'election'),
      ]),
      // The script injects this request, because with PreVote S3 would never request a vote in a term that S2 has
      // already reached.
      votesAndWaits("S1 is down; S3 requests S2's vote in S2's current term", 2, requestVoteFromS2('S3', 2)),
    ],
    checkers: ['ES', 'ONE-VOTE'],
    seeds: 8,
  });
});

test('recovers from crashes and repeated partitions without data loss', async () => {
  // Random faults under a steady load.
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes and flapping partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      faults: {
        kinds: ['crash', 'flapping', 'split', 'isolate', 'one-way', 'bridge', 'pause', 'slow-disk'],
        episodes: 4,
        forMs: 2000,
      },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
    },
    checkers: ['DUR', 'ONE-VOTE', 'ES', 'LC', 'SMS'],
    seeds: 1,
  });
  // Writes are slow and elections frequent, so what a handler checked before an await is soon stale. A term must never
  // decrease, and a server may lead only a term that it has won (ROLES).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'DUR', 'ONE-VOTE', 'ES', 'LC', 'SMS'],
    seeds: 2,
  });
  // Eight isolated servers grant a vote, and their next timeouts must be random (RANDOM-TIMEOUT).
  await checkTimers((all) => all.slice(0, 1));
  // Random sequences of requests, timeouts and replies at one server, in clusters of up to 21.
  await sample(electionCalls, 25);
  // Every server must catch up, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 16));
  await simulate(repeatedRoles(space, { servers: 5 }, 10));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 2));
  // Clusters of one to seven servers, in which a candidate whose log is out of date by up to 1,100 entries must lose.
  await simulateAll(sizedRuns(sizes));
});
