// Runs the learner's follower in a Raft cluster whose other parts are the references. Logs that share an entry must
// agree up to it (LM), every later leader must have each committed entry (LC), and no two servers may apply different
// entries at one index (SMS). commitIndex must never decrease (COMMIT-MONO), and a reply must wait until the state is
// on disk (DUR).

import { allHoldEntry1, figure7Peers, figure7Start, idleRuns, inOrder, logOf, outlastingRuns } from '#harness/suite';
import { put, raftRules, repeatedRoles, sample, simulate, simulateAll } from '#harness/suite';
import { changingGroups, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, expect, note, restart, say, slowDisk, timeout, wait } from '#harness/suite';
import { appendFromLog } from './calls.ts';
import { receiverCalls, space } from './fuzz.ts';
import { crashAfterEachWrite } from './last-write-scenarios.ts';
import { checkedEntryReplaced, elect, shorterMessageLast } from './scenarios.ts';
import { staleLeaderInQueue, twoTermsAtOnce, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('repairs a log with missing, extra or conflicting entries', () =>
  simulate({
    scenario: {
      name: 'S1 leads term 8; S2 to S7 have the logs (a) to (f) of Raft Fig. 7',
      servers: 7,
      manualTimers: ['election'],
      start: figure7Start,
      script: [
        ...elect('S1', 8),
        until(
          figure7Peers.map((node) => ({ node: 'S1', field: `matchIndex.${node}`, is: 10 })),
          "every follower must confirm the leader's ten entries",
        ),
        expect(
          [
            { node: 'S4', field: 'log.length', is: 11 },
            { node: 'S5', field: 'log.length', is: 12 },
          ],
          'S4 and S5 must keep their logs unchanged until the leader sends a conflicting entry',
          raftRules.conflicts,
        ),
        note('the first client command of term 8 becomes entry 11'),
        ask('S1', put('x')),
        until(
          figure7Peers.flatMap((node) => [
            { node, field: 'log.length', is: 11 },
            { node, field: 'log.10.term', is: 8 },
            { node, field: 'commitIndex', is: 11 },
          ]),
          "every follower must end with the leader's 11 entries, all committed",
        ),
      ],
    },
    checkers: ['LM', 'SMS', 'COMMIT-MONO', 'LC'],
    seeds: 1,
  }));

test('keeps committed entries when messages arrive late', async () => {
  const checkers = ['LM', 'LC', 'SMS', 'COMMIT-MONO'] as const;
  // An earlier, shorter message must not delete entry 3, which the follower has confirmed.
  await simulate({ scenario: shorterMessageLast, checkers, seeds: 2 });
  // A deposed leader's message must not replace a committed entry, even if it waits behind a slow write while the term
  // rises.
  await simulate({ scenario: staleLeaderInQueue, checkers, seeds: 2 });
  // The same, if the term rises during the write for that message's own term.
  await simulate({ scenario: twoTermsAtOnce, checkers, seeds: 5 });
  // The entry at prevLogIndex may be replaced between the consistency check and the append.
  await simulate({ scenario: checkedEntryReplaced, checkers, seeds: 1 });
});

test("commits only entries that are known to match the leader's", () => {
  // A leader may probe for the last matching index without sending entries (thesis §3.5).
  const probeOfEntry1 = appendFromLog(logOf(1, 3, 3), { term: 4, prevLogIndex: 1, leaderCommit: 4 });
  return simulate({
    scenario: {
      name: 'a heartbeat verifies only entry 1, and S3 has conflicting entries after it',
      servers: 3,
      manualTimers: ['election'],
      start: {
        S1: { currentTerm: 3, log: logOf(1, 3, 3) },
        S2: { currentTerm: 3, log: logOf(1, 3, 3) },
        S3: { currentTerm: 2, log: logOf(1, 2, 2) },
      },
      script: [
        connect(['S1', 'S2']),
        ...elect('S1', 4),
        ask('S1', put('x')),
        until([{ node: 'S1', field: 'commitIndex', is: 4 }], 'S2 must confirm entry 4, so that S1 can commit it'),
        note('S1 has committed four entries; it looks for the place where the log of S3 agrees, and tries entry 1'),
        ...say('S1', ['S3'], probeOfEntry1),
        wait(20),
        connect(['S1', 'S2', 'S3']),
        until(
          [
            { node: 'S3', field: 'log.length', is: 4 },
            { node: 'S3', field: 'commitIndex', is: 4 },
          ],
          "S3 must store and commit S1's four entries once it can hear S1",
        ),
      ],
    },
    checkers: ['LM', 'SMS', 'COMMIT-MONO', 'LC'],
    seeds: 1,
  });
});

test('keeps its term and acknowledged entries after a crash', async () => {
  const checkers = ['DUR', 'LC', 'SMS', 'LM'] as const;
  // A new term must reach the disk even if the message has no entries.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'S3 crashes after it has confirmed a heartbeat with a higher term',
      script: [
        connect(['S1', 'S2']),
        ...elect('S1', 2),
        connect(['S1', 'S2', 'S3']),
        until([{ node: 'S1', field: 'matchIndex.S3', is: 1 }], 'S3 must confirm a heartbeat that matches its log'),
        crash('S3'),
        restart('S3'),
        wait(1),
        expect(
          [{ node: 'S3', field: 'currentTerm', is: 2 }],
          'after it confirms a heartbeat of term 2, S3 must be in that term even if it restarts',
          raftRules.beforeResponding,
        ),
      ],
    },
    checkers,
    seeds: 1,
  });
  // A handler that resumes after its write must not bring back its own, lower term.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'S3 votes in term 3 while its disk write for a message from term 2 is pending',
      situations: [
        inOrder("the RequestVote arrived during S3's write", {
          node: 'S3',
          event: { from: 'S2', message: { type: 'RequestVote' } },
          isWriting: true,
        }),
      ],
      script: [
        connect(['S1', 'S2']),
        ...elect('S1', 2),
        note("S3's disk is slow; it hears of term 2, and soon of term 3"),
        slowDisk('S3', 300),
        connect(['S1', 'S3']),
        wait(80),
        connect(['S2', 'S3']),
        timeout('S2', 'election'),
        wait(1000),
        expect(
          [{ node: 'S3', field: 'currentTerm', atLeast: 3 }],
          "S3 must adopt term 3 from S2's RequestVote, and never return to a lower term",
          raftRules.terms,
        ),
      ],
    },
    checkers,
    seeds: 2,
  });
  // currentTerm, votedFor and role must change together. This needs a cluster, because unit tests can't see the role
  // during a write or the data on disk.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'a heartbeat of term 3 reaches the leader of term 2, which then crashes',
      script: [
        ...elect('S1', 2),
        wait(20),
        connect(['S2', 'S3']),
        ...elect('S2', 3),
        wait(20),
        note('S1 hears the others again, but they do not hear it'),
        {
          do: 'cut',
          links: [
            ['S1', 'S2'],
            ['S1', 'S3'],
          ],
        },
        until(
          [{ node: 'S1', field: 'currentTerm', is: 3 }],
          'S1 must adopt the term of the new leader',
          raftRules.terms,
        ),
        expect(
          [{ node: 'S1', field: 'role', is: 'follower' }],
          'S1 must become a follower when it adopts term 3',
          raftRules.terms,
        ),
        wait(100),
        crash('S1'),
        restart('S1'),
        expect(
          [{ node: 'S1', field: 'votedFor', is: null }],
          'S1 must clear votedFor when it adopts term 3, and that change must survive a restart',
          raftRules.beforeResponding,
        ),
      ],
    },
    checkers,
    seeds: 2,
  });
  // S2 crashes after each of its writes for one message, in separate runs. Its disk must hold a valid log and vote.
  await crashAfterEachWrite();
});

test('keeps logs consistent through crashes and partitions', async () => {
  // Random faults under a steady load.
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes and partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
        episodes: 6,
        forMs: 3000,
      },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
    },
    checkers: ['DUR', 'COMMIT-MONO', 'LM', 'LC', 'SMS'],
    seeds: 1,
  });
  // Writes are slow and elections frequent, so what a handler checked before an await is soon stale. A term must never
  // decrease (ROLES), and a server may vote only once in it (ONE-VOTE).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'DUR', 'COMMIT-MONO', 'LM', 'ONE-VOTE', 'LC', 'SMS'],
    seeds: 2,
  });
  // Random sequences of messages from successive leaders, some of them late or duplicated.
  await sample(receiverCalls, 50);
  // Every follower must catch up, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 8));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 5));
  // Clusters of one to seven servers, with followers whose logs differ from the leader's by up to 1,100 entries.
  await simulateAll(sizedRuns(sizes));
});
