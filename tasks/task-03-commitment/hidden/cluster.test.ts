// Runs the learner's commit rule in a Raft cluster whose other parts are the references. A committed entry must be in
// the log of every later leader (LC), no two servers may apply different entries at one index (SMS), and commitIndex
// must never decrease (COMMIT-MONO).

import { allHoldEntry1, idleRuns, inOrder, outlastingRuns, put, raftRules, repeatedRoles } from '#harness/suite';
import { changingGroups, sample, simulate, simulateAll, sizedRuns, test } from '#harness/suite';
import { ask, connect, crash, note, restart, slowDisk, timeout, wait } from '#harness/suite';
import { commits, space } from './fuzz.ts';
import { firstEntry, s5CampaignsInTerm5, until, untilElected, upToFigure8c } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('does not commit an older entry that a later leader replaces', async () => {
  // Entry 2 is on a majority in term 4, and S5 still replaces it. A leader that committed it breaks LC.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
      name: 'a later leader overwrites entry 2 (Raft Fig. 8d)',
      situations: [
        inOrder(
          "S5's entry 2 replaced S1's on S3",
          { node: 'S3', after: { log: { 1: { term: 2 } } } },
          { node: 'S3', after: { log: { 1: { term: 3 } } } },
        ),
      ],
      script: [
        ...upToFigure8c,
        note('Fig. 8(d): S5 is back, wins term 5, and overwrites entry 2'),
        ...s5CampaignsInTerm5,
        untilElected('S5', 5),
        wait(300),
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 2,
  });
  // Code that never commits would pass the run above.
  await simulate({ scenario: firstEntry, checkers: ['MAJORITY'], seeds: 1 });
});

test('commits an older entry once a current-term entry reaches a majority', () =>
  simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
      name: 'the leader replicates entry 3 of its own term, and then crashes (Raft Fig. 8e)',
      script: [
        ...upToFigure8c,
        note('Fig. 8(e): S1 replicates entry 3 of its own term 4 to S2 and S3'),
        ask('S1', put('z')),
        until(
          [{ node: 'S1', field: 'commitIndex', is: 3 }],
          'S1 must commit entry 3 of its own term once it can reach a majority',
          raftRules.commitmentInOwnTerm,
        ),
        ...s5CampaignsInTerm5,
        wait(100),
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 1,
  }));

test('does not commit an entry that a leader crash could lose', async () => {
  // Entry 2 is on one disk of three. A leader that also counts the copy in its memory commits it, and then loses it.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'the leader crashes before its own disk write finishes',
      situations: [
        inOrder('S1 crashed without entry 2 on its disk', { node: 'S1', kind: 'crash', disk: { log: { length: 1 } } }),
      ],
      script: [
        timeout('S1', 'election'),
        untilElected('S1', 2),
        wait(30),
        note("S1's disk is slow; entry 2 is on S2's disk before it is on S1's"),
        connect(['S1', 'S2']),
        slowDisk('S1', 2000),
        ask('S1', put('x')),
        until([{ node: 'S1', field: 'matchIndex.S2', is: 2 }], 'S2 must confirm entry 2 to S1'),
        wait(20),
        crash('S1'),
        slowDisk('S1', 0),
        restart('S1'),
        note('S1 is back without entry 2, and votes for S3'),
        connect(['S1', 'S3']),
        timeout('S3', 'election'),
        untilElected('S3', 3),
        wait(100),
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 1,
  });
  // Code that never commits would pass the run above.
  await simulate({ scenario: firstEntry, checkers: ['MAJORITY'], seeds: 1 });
});

test('keeps committed entries through crashes and partitions', async () => {
  // Random faults under a steady load.
  await simulate({
    scenario: {
      name: 'five servers, lossy network, crashes and partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.05, late: 0.05 },
      faults: { kinds: ['crash', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'], episodes: 6, forMs: 3000 },
      workload: { everyMs: 75, command: (count) => put(`key ${count}`) },
      settleWithinMs: 5000,
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO', 'ES'],
    seeds: 1,
  });
  // Random calls of nextCommitIndex, with long logs and many terms.
  await sample(commits, 250);
  // Every server must learn of the last commit, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 8));
  await simulate(repeatedRoles(space, { servers: 5 }, 2));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 2));
  // Clusters of one to seven servers, with up to 1,100 entries to commit.
  await simulateAll(sizedRuns(sizes));
});
