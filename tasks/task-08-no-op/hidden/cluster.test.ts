// Runs the learner's no-op and read rule in a Raft cluster. Apart from clients' commands, a leader may append only one
// entry per term, which must be a no-op (NO-OP). That entry must get the older ones committed without any client. A
// read index must cover every entry committed before the read (READ-INDEX). The other checkers require that the safety
// properties of the earlier tasks still hold.

import { allHoldEntry1, idleRuns, inOrder, logOf, outlastingRuns, put, raftRules, sample } from '#harness/suite';
import { repeatedRoles, simulate, simulateAll, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, note, restart, slowDisk, timeout, wait } from '#harness/suite';
import { readRequest } from './calls.ts';
import { safetyCheckers } from './checks.ts';
import { leadershipsTarget, space } from './fuzz.ts';
import { collectVotes, elect, expectNoSessions, figure8UntilTerm4, fiveServers, keepOnlyLinks } from './scenarios.ts';
import { s2WinsWhileS1Writes, s5TriesTerm5, until, untilCommitted, untilLeader } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('commits entries from earlier terms without any client request', () =>
  // The leaders of terms 1 and 2 left entries 2 and 3 uncommitted. No server knows that entry 1 is committed.
  simulate({
    scenario: {
      name: 'several leaders crash in turn, and no client sends a request',
      servers: 5,
      manualTimers: ['election'],
      start: {
        S1: { currentTerm: 2, log: logOf(1, 1, 2) },
        S2: { currentTerm: 2, log: logOf(1, 1) },
        S3: { currentTerm: 2, log: logOf(1, 1, 2) },
        S4: { currentTerm: 1, log: logOf(1) },
        S5: { currentTerm: 2, log: logOf(1, 1) },
      },
      script: [
        note('S4 and S5 are down: to commit an entry takes all three of S1, S2 and S3'),
        crash('S4'),
        crash('S5'),
        ...elect('S1', 3),
        untilCommitted(['S1', 'S2', 'S3'], 4, 3),
        note('S1 is killed, and S2 leads; S4 and S5 are back'),
        crash('S1'),
        restart('S4'),
        restart('S5'),
        wait(1),
        ...elect('S2', 4),
        untilCommitted(['S2', 'S3', 'S4', 'S5'], 5, 4),
        note('S2 is killed, and S1 is back; S3 leads'),
        crash('S2'),
        restart('S1'),
        wait(1),
        ...elect('S3', 5),
        untilCommitted(['S1', 'S3', 'S4', 'S5'], 6, 5),
        note('S1 deposes S3: it leads for the second time'),
        restart('S2'),
        wait(1),
        ...elect('S1', 6),
        untilCommitted(fiveServers, 7, 6),
        note('S3 leads for the second time in the same life'),
        ...elect('S3', 7),
        untilCommitted(fiveServers, 8, 7),
        expectNoSessions(...fiveServers),
        wait(100),
      ],
    },
    checkers: safetyCheckers,
    seeds: 2,
  }));

test('stays safe when a leader crashes before its no-op is fully replicated', async () => {
  const figure8 = allHoldEntry1(fiveServers);
  // S5 can still replace entry 2, so S1 must not have committed it just by winning term 4.
  await simulate({
    scenario: {
      ...figure8,
      name: 'S1 crashes before its no-op of term 4 reaches any follower (Raft Fig. 8d)',
      script: [
        ...figure8UntilTerm4,
        keepOnlyLinks(['S2', 'S1'], ['S3', 'S1']),
        untilLeader('S1', 4),
        wait(120),
        note('Fig. 8(d): S1 crashes; S5 wins term 5, and overwrites entry 2'),
        ...s5TriesTerm5,
        untilLeader('S5', 5),
        until(
          ['S2', 'S3', 'S4', 'S5'].map((node) => ({ node, field: 'commitIndex', is: 3 })),
          'S2 to S5 must commit three entries: entry 1, and the no-ops of terms 3 and 5',
          raftRules.firstEntry,
        ),
        wait(60),
      ],
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
  // The no-op commits entry 2 with it. S5 can then no longer win, and the next leader must keep both entries.
  await simulate({
    scenario: {
      ...figure8,
      name: "S1's no-op of term 4 reaches S2 and S3 before S1 crashes (Raft Fig. 8e)",
      script: [
        ...figure8UntilTerm4,
        untilLeader('S1', 4),
        until(
          [{ node: 'S1', field: 'commitIndex', is: 3 }],
          'S1 must commit its no-op of term 4, as entry 3, while it can reach a majority',
          raftRules.firstEntry,
        ),
        note('Fig. 8(e): S1 crashes; S5 can win no more, and S2 commits what is left'),
        ...s5TriesTerm5,
        wait(100),
        timeout('S2', 'election'),
        wait(60),
        timeout('S2', 'election'),
        until(
          [
            { node: 'S2', field: 'commitIndex', atLeast: 4 },
            { node: 'S5', field: 'commitIndex', atLeast: 4 },
          ],
          'S2 must win an election, and commit its no-op on S2 and S5',
          raftRules.firstEntry,
        ),
      ],
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
});

test('returns a read index that covers every entry committed before the read', async () => {
  // S2's commitIndex misses entry 3, which S1 has committed. So S2 must serve no read until its no-op is committed.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: "a new leader gets a read before it knows the previous leader's commitIndex",
      situations: [
        inOrder('S2 got a read as the leader, with commitIndex 2', {
          node: 'S2',
          event: { kind: 'client' },
          before: { role: 'leader', commitIndex: 2 },
        }),
      ],
      script: [
        ...elect('S1', 2),
        until(
          ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 2 })),
          'every server must commit two entries: entry 1 and the no-op of term 2',
          raftRules.firstEntry,
        ),
        ask('S1', readRequest),
        wait(20),
        note('S1 commits entry 3 with S2, and crashes before S2 hears that it is committed'),
        connect(['S1', 'S2']),
        ask('S1', put('x')),
        until([{ node: 'S1', field: 'commitIndex', is: 3 }], "S1 must commit the client's command as entry 3"),
        crash('S1'),
        note('S3 votes for S2; then nothing that S2 sends arrives'),
        connect(['S2', 'S3']),
        ...collectVotes('S2', 3, ['S3']),
        keepOnlyLinks(['S3', 'S2']),
        untilLeader('S2', 3),
        note('S2 leads, with entry 3 in its log and commitIndex 2'),
        ask('S2', readRequest),
        wait(30),
        ask('S2', readRequest),
        note('now S3 hears S2'),
        connect(['S2', 'S3']),
        until(
          [{ node: 'S2', field: 'commitIndex', is: 4 }],
          'S2 must commit its no-op, as entry 4, once it can reach S3',
          raftRules.firstEntry,
        ),
        ask('S2', readRequest),
        ask('S3', readRequest),
        wait(20),
      ],
    },
    checkers: [...safetyCheckers, 'READ-INDEX'],
    seeds: 2,
  });
});

test('appends one no-op per term despite late votes and leader changes', async () => {
  // Catches code that awaits in onElected, and then continues although the term has changed.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'S1 wins term 2, and S2 wins term 3 while S1 is still writing to disk',
      situations: [
        inOrder('S1 stepped down during its write', {
          node: 'S1',
          after: { role: 'follower' },
          before: { role: 'leader' },
          isWriting: true,
        }),
      ],
      script: [
        ...s2WinsWhileS1Writes,
        wait(800),
        slowDisk('S1', 0),
        wait(400),
        ask('S2', put('x')),
        until(
          ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 3 })),
          'every server must commit three entries: entry 1, the no-op of term 3 and one command',
          raftRules.firstEntry,
        ),
      ],
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
  // Catches code that waits for the write before it records that it has appended a no-op. That code counts the no-op of
  // term 2 as the no-op of term 4.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'S1 is still writing its no-op of term 2 when it starts an election in term 4',
      situations: [
        inOrder('S1 began term 4 during a write', {
          node: 'S1',
          after: { currentTerm: 4 },
          before: { currentTerm: 3 },
          isWriting: true,
        }),
      ],
      script: [
        ...s2WinsWhileS1Writes,
        until(
          [{ node: 'S1', field: 'log.1.term', is: 3 }],
          'S2 must replicate its no-op of term 3 to S1, as entry 2',
          raftRules.firstEntry,
        ),
        slowDisk('S1', 0),
        ...elect('S1', 4),
        untilCommitted(['S1', 'S2', 'S3'], 3, 4),
      ],
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
  // Late and duplicated votes call onElected again. A term must still have one no-op, and one leader (ES).
  await simulate({
    scenario: {
      ...allHoldEntry1(fiveServers),
      name: 'every message arrives twice, the second time up to 60 ms later',
      network: { duplication: 1, lateMsMax: 60 },
      script: [
        ...elect('S1', 2),
        wait(200),
        ask('S1', put('x')),
        wait(200),
        ...elect('S4', 3),
        wait(30),
        ask('S4', put('y')),
        until(
          fiveServers.map((node) => ({ node, field: 'commitIndex', is: 5 })),
          'every server must commit five entries: entry 1, two no-ops and two commands',
          raftRules.firstEntry,
        ),
        wait(100),
      ],
    },
    checkers: [...safetyCheckers, 'ES'],
    seeds: 1,
  });
});

test('keeps commits and reads correct through crashes and partitions', async () => {
  // Random faults under a steady load of commands and reads.
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes and partitions; commands and reads',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
        episodes: 6,
        forMs: 2500,
      },
      workload: { everyMs: 60, command: (count) => (count % 3 === 0 ? readRequest : put(`key ${count % 7}`)) },
      settleWithinMs: 10_000,
      mustAnswer: true,
    },
    checkers: [...safetyCheckers, 'ES', 'READ-INDEX', 'ANSWER'],
    seeds: 1,
  });
  // Writes are slow and elections frequent. A server may act as the leader only in a term that it has won (ROLES).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', ...safetyCheckers],
    seeds: 2,
  });
  // Random calls to one server that wins up to four terms, with reads in each and late votes in some.
  await sample(leadershipsTarget, 20);
  // Every server must learn of the last commit, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 8));
  // Clusters of one, two, three or five servers, with up to 130 old entries to commit, or 1,100 on a single server. The
  // leader must then not refuse a read.
  await simulateAll(sizedRuns(sizes));
});
