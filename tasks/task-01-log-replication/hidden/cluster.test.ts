// Runs the learner's leader in a Raft cluster whose other parts are the references. matchIndex may count only entries
// on the follower's disk (MATCH-SOUND), and a leader only appends (LAO). Logs that share an entry must agree up to it
// (LM), every later leader must have each committed entry (LC), and no two servers may apply different entries at one
// index (SMS).

import { allHoldEntry1, figure7Peers, figure7Start, idleRuns, inOrder, outlastingRuns } from '#harness/suite';
import { overtakenByTerm, put, raftRules, repeatedRoles, sample, simulate, simulateAll } from '#harness/suite';
import { changingGroups, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, connect, expect, hold, note, release, timeout, wait } from '#harness/suite';
import { leaderCalls, space } from './fuzz.ts';
import { deposedWhileWriting, elect, entriesLostInTransit, keepsTermOfAnswer } from './scenarios.ts';
import { openOnly, rejectionBurst, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('repairs followers with missing or conflicting entries', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'] as const;
  // Followers lack entries, have extra ones, or both. The leader must also ignore the client's stale term.
  await simulate({
    scenario: {
      name: 'S1 leads term 8; S2 to S7 have the logs (a) to (f) of Raft Fig. 7',
      servers: 7,
      manualTimers: ['election'],
      start: figure7Start,
      script: [
        ...elect('S1', 8),
        until(
          figure7Peers.map((node) => ({ node: 'S1', field: `matchIndex.${node}`, is: 10 })),
          'S1 must raise matchIndex to 10 for every follower',
          raftRules.replication,
        ),
        note('the first client command of term 8 becomes entry 11; the client thinks that it is still term 6'),
        ask('S1', { ...put('x'), term: 6 }),
        until(
          ['S1', ...figure7Peers].flatMap((node) => [
            { node, field: 'log.length', is: 11 },
            { node, field: 'log.10.term', is: 8 },
            { node, field: 'commitIndex', is: 11 },
          ]),
          "every server must end with the leader's 11 entries, all committed",
          raftRules.replication,
        ),
      ],
    },
    checkers,
    seeds: 1,
  });
  // A leader that sends each entry only once leaves its followers behind.
  await simulate({ scenario: entriesLostInTransit, checkers, seeds: 1 });
  // Clusters of one to seven servers, with followers whose logs differ from the leader's by up to 1,100 entries.
  await simulateAll(sizedRuns(sizes));
});

test('does not count entries appended after the request was sent', () =>
  simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'a new command arrives while the reply for the previous one is in flight',
      situations: [
        inOrder('S1 counted entry 2 after it had appended entry 3', {
          node: 'S1',
          before: { log: { length: 3 }, matchIndex: { S2: 1 } },
          after: { matchIndex: { S2: 2 } },
        }),
      ],
      script: [
        connect(['S1', 'S2']),
        ...elect('S1', 2),
        until(
          [{ node: 'S1', field: 'matchIndex.S2', is: 1 }],
          'S1 must raise matchIndex[S2] to 1 while it can reach S2',
          raftRules.replication,
        ),
        note('entry 2 reaches S2, but the answers of S2 are held back'),
        ...hold(['S2'], ['S1']),
        ask('S1', put('x')),
        until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2', raftRules.replication),
        wait(20),
        note('S2 receives nothing more; only S1 has entry 3'),
        openOnly(['S1', 'S2', 'S3'], ['S2', 'S1']),
        ask('S1', put('y')),
        wait(5),
        note('now the answers arrive'),
        release,
        until(
          [
            { node: 'S1', field: 'matchIndex.S2', is: 2 },
            { node: 'S1', field: 'commitIndex', is: 2 },
          ],
          "S1 must count S2's copy of entry 2 and commit it, which also needs the entry on S1's own disk",
          raftRules.replication,
        ),
        connect(['S1', 'S2']),
        until(
          [{ node: 'S1', field: 'commitIndex', is: 3 }],
          'S1 must commit entry 3 once it can reach S2 again',
          raftRules.replication,
        ),
      ],
    },
    checkers: ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'],
    seeds: 2,
  }));

test('handles a burst of rejections from an empty follower', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM'] as const;
  // All the rejections report the same fact, and must not push nextIndex below 1.
  await simulate({ scenario: rejectionBurst('oldest-first'), checkers, seeds: 1 });
  // The same burst in reverse, because replies may overtake each other.
  await simulate({ scenario: rejectionBurst('newest-first'), checkers, seeds: 1 });
});

test('ignores a successful reply from its previous term as leader', () =>
  simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
      name: 'a successful reply from term 2 arrives after S1 is re-elected in term 4',
      situations: [
        inOrder('S1 got a success of term 2 in term 4', {
          node: 'S1',
          event: { from: 'S2', reply: { term: 2, success: true } },
          before: { currentTerm: 4 },
        }),
      ],
      script: [
        ...elect('S1', 2),
        wait(25),
        note('S1 replicates entry 2 of term 2 to S2, whose answers to S1 are held back'),
        connect(['S1', 'S2']),
        ...hold(['S2'], ['S1']),
        ask('S1', put('x')),
        until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2', raftRules.replication),
        wait(20),
        note('S3 wins term 3 with S4 and S5; S1 only listens'),
        openOnly(['S1', 'S2', 'S3', 'S4', 'S5'], ['S3', 'S4'], ['S4', 'S3'], ['S3', 'S5'], ['S5', 'S3'], ['S3', 'S1']),
        ...elect('S3', 3),
        until(
          [{ node: 'S1', field: 'role', is: 'follower' }],
          'S1 must step down once the leader of term 3 can reach it',
        ),
        note('S3 replaces entry 2 on S2 with its own, of term 3'),
        connect(['S2', 'S3']),
        ask('S3', put('y')),
        until(
          [{ node: 'S2', field: 'log.1.term', is: 3 }],
          "S3 must replace S2's entry 2 with its own entry of term 3",
          raftRules.replication,
        ),
        wait(10),
        note('S1 wins term 4 with S4 and S5'),
        connect(['S1', 'S2', 'S4', 'S5']),
        ...elect('S1', 4),
        until([{ node: 'S2', field: 'currentTerm', is: 4 }], 'S2 must adopt term 4 once it can hear S1'),
        note('now the answers of S2 arrive at S1, beginning with those of term 2'),
        release,
        until(
          [
            { node: 'S2', field: 'log.1.term', is: 2 },
            { node: 'S1', field: 'matchIndex.S2', is: 2 },
          ],
          "S1 must replace S2's entry 2 with its own, and raise matchIndex[S2] to 2",
          raftRules.replication,
        ),
      ],
    },
    checkers: ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'],
    seeds: 1,
  }));

test('replicates despite message loss, duplication, delays and pauses', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'] as const;
  // Scripted runs in which S1 is deposed.
  await simulateAll({
    scenarios: [
      // When its write ends, S1 no longer leads. It must not send its entry 2 to S2, which has committed another.
      deposedWhileWriting,
      // A higher term that S1 learns from a reply must reach its disk.
      {
        ...allHoldEntry1(['S1', 'S2', 'S3']),
        name: 'S1 gets a reply with a higher term, and then crashes',
        script: [
          ...elect('S1', 2),
          until([{ node: 'S2', field: 'currentTerm', is: 2 }], 'S2 must adopt term 2 once it can hear S1'),
          note('S2 begins term 3, and nobody hears it'),
          connect(['S1', 'S3']),
          timeout('S2', 'election'),
          wait(60),
          note('it answers the next heartbeat of S1 with its term'),
          connect(['S1', 'S2']),
          until(
            [{ node: 'S1', field: 'currentTerm', is: 3 }],
            'S1 must adopt the higher term from a reply',
            raftRules.terms,
          ),
          expect(
            [{ node: 'S1', field: 'role', is: 'follower' }],
            'S1 must become a follower when it adopts term 3',
            raftRules.terms,
          ),
          ...keepsTermOfAnswer('S1', 3),
        ],
      },
    ],
    checkers,
    seeds: 1,
  });
  // Catches code that awaits before it adopts a reply's term, although currentTerm may be higher by then. Here
  // matchIndex must also never decrease, nextIndex must stay above it (both PROGRESS), and a server may vote only once
  // in a term (ONE-VOTE).
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'S1 has a slow disk; it sees term 3 in a reply, and term 4 right after that',
      situations: [
        inOrder(
          'term 4 arrived while S1 wrote term 3',
          { node: 'S1', event: { from: 'S2', reply: { term: 3 } } },
          { node: 'S1', event: { message: { term: 4 } }, isWriting: true },
        ),
      ],
      script: [
        ...elect('S1', 2),
        wait(25),
        connect(['S1', 'S3']),
        timeout('S2', 'election'),
        wait(60),
        note('S2 has begun term 3, and its answers to S1 are held back'),
        ...hold(['S2'], ['S1']),
        connect(['S1', 'S2']),
        wait(120),
        ...overtakenByTerm('S1', 'S2', 4),
      ],
    },
    checkers: [...checkers, 'PROGRESS', 'ONE-VOTE'],
    seeds: 2,
  });
  // Random faults under a steady load.
  await simulate({
    scenario: {
      name: 'three servers; lost, duplicated and delayed messages; crashes, pauses and partitions',
      servers: 3,
      network: { loss: 0.1, duplication: 0.1, late: 0.1 },
      faults: { kinds: ['pause', 'pause', 'crash', 'isolate', 'one-way'], episodes: 4, forMs: 2000 },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
    },
    checkers,
    seeds: 1,
  });
  // Writes are slow and elections frequent, so what a handler checked before an await is soon stale. A server may lead
  // only a term that it has won (ROLES), and must not lower a matchIndex in that term (MATCH-MONO).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'MATCH-MONO', ...checkers],
    seeds: 2,
  });
  // Random sequences of commands, heartbeats and replies at one leader, over several terms.
  await sample(leaderCalls, 16);
  // Every follower must catch up, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 16));
  await simulate(repeatedRoles(space, { servers: 5 }, 4));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 2));
});
