// Runs the learner's leader in a Raft cluster. It must commit an entry as soon as a majority has stored it, and not
// before (MAJORITY), and report success only for a committed command (ANSWER). A follower's disk must match the log up
// to its matchIndex (MATCH-SOUND), and commitIndex must never decrease (COMMIT-MONO). Log Matching (LM), Leader
// Completeness (LC) and State Machine Safety (SMS) must hold.

import { allHoldEntry1, idleRuns, inOrder, logOf, outlastingRuns, put, raftRules, sample } from '#harness/suite';
import { changingGroups, repeatedRoles } from '#harness/suite';
import { simulate, simulateAll, sizedRuns, table, test, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, expect, hold, note, release, slowDisk, stepsWithin, wait } from '#harness/suite';
import type { ScriptStep } from '#harness/suite';
import { allFive } from './calls.ts';
import { appendsEqualCommands } from './checks.ts';
import { idleRows, isOnSteppedDownWritten, stepDownRows, writesAsFollowerBeforeStep4Row } from './commit-rows.ts';
import { writesAsFollowerRow } from './commit-rows.ts';
import { noEarlyReply, space } from './fuzz.ts';
import { otherEntryRows } from './rows.ts';
import { committed, deposedInMinority, elect, fiveServers } from './scenarios.ts';
import { followerPairs, impairedCluster, isolate, isolatedFor2s } from './scenarios.ts';
import { majorityOnOwnWrite, majorityOnPartialReply, oneServer } from './scenarios.ts';
import { sameIndexConfirmedAgain, threeServers, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

const safetyCheckers = ['MATCH-SOUND', 'COMMIT-MONO', 'LM', 'MAJORITY', 'LC', 'SMS', 'ANSWER'] as const;

test('commits an entry when a majority has stored it, and not before', async () => {
  // In a single-server cluster, the leader's own write completes the majority.
  await simulate({ scenario: oneServer, checkers: safetyCheckers, seeds: 1 });
  // The entry must commit when three servers hold it, and not with one or two.
  await simulate({
    scenario: {
      ...fiveServers,
      name: 'five servers; the followers receive entry 2 one at a time',
      script: [
        ...elect('S1', 2),
        wait(30),
        note('S1 reaches nobody'),
        isolate(...allFive),
        ask('S1', put('x')),
        wait(200),
        expect(
          [{ node: 'S1', field: 'commitIndex', is: 0 }],
          'S1 must commit nothing while it can reach no other server',
          raftRules.commitment,
        ),
        note('S1 reaches S2'),
        connect(['S1', 'S2']),
        until(
          [{ node: 'S1', field: 'matchIndex.S2', is: 2 }],
          'S1 must replicate entry 2 to S2 once it can reach S2, and raise matchIndex[S2] to 2',
        ),
        wait(100),
        expect(
          [{ node: 'S1', field: 'commitIndex', is: 0 }],
          'S1 must commit nothing while it can reach only S2: two of five servers are not a majority',
          raftRules.commitment,
        ),
        note('S1 reaches S5 too'),
        connect(['S1', 'S2', 'S5']),
        until(committed('S1', 2), 'S1 must commit entry 2 once it can reach a majority'),
        until(committed('S2', 2), 'S1 must tell S2 that entry 2 is committed'),
      ],
    },
    checkers: safetyCheckers,
    seeds: 1,
  });
  // The reply that completes the majority confirms only a part of the leader's log, and is the last that S1 gets.
  await simulate({ scenario: majorityOnPartialReply, checkers: safetyCheckers, seeds: 2 });
  // In a cluster of two, the leader's own copy is not a majority.
  await simulate({
    scenario: {
      ...allHoldEntry1(['S1', 'S2']),
      name: 'two servers; at first only S1 has entry 2',
      script: [
        ...elect('S1', 2),
        wait(30),
        slowDisk('S2', 20),
        ask('S1', put('x')),
        until(committed('S1', 2), 'S1 must commit entry 2 once both servers have it'),
      ],
    },
    checkers: safetyCheckers,
    seeds: 1,
  });
  // A former leader must not commit from its old matchIndex values. The row calls onSteppedDown only if the learner has
  // written that function.
  const hasStep4 = await isOnSteppedDownWritten();
  await table({ rule: raftRules.commitment, rows: [hasStep4 ? writesAsFollowerRow : writesAsFollowerBeforeStep4Row] });
  // If the leader's own write completes the majority, that write must both commit the entry and get it applied.
  await simulate({ scenario: majorityOnOwnWrite, checkers: safetyCheckers, seeds: 1 });
  // The leader is deposed in the middle of a call, and must then neither send entries in the new term nor commit.
  await table({ rule: raftRules.terms, rows: stepDownRows(hasStep4 ? 'onSteppedDown' : 'onDurable') });
  // An entry must be committed and applied although no client waits for it.
  await table({ rule: raftRules.commitment, rows: idleRows });
});

test('commits in one round trip while two of five servers are unreachable', async () => {
  // The two are the first peers, the last, or one at each end. Each of three commands must commit within the deadline.
  for (const pair of followerPairs) {
    const scenario = impairedCluster(`${pair.join(' and ')} can't be reached`, [
      note(`${pair.join(' and ')} are cut off`),
      isolate(...pair),
    ]);
    await simulate({ scenario, checkers: safetyCheckers, seeds: 1 });
  }
});

test('commits without waiting for slow or paused followers', async () => {
  const paused = ['S2', 'S3'].map((node): ScriptStep => ({ do: 'pause', node }));
  const slow = ['S4', 'S5'].map((node) => slowDisk(node, 1000));
  await simulateAll({
    scenarios: [
      // A paused follower handles no message. Each of three commands must still be committed within the deadline.
      impairedCluster('S2 and S3 are paused', paused),
      // A follower with a slow disk does confirm each entry, but long after the deadline.
      impairedCluster('S4 and S5 take one second for each disk write', slow),
    ],
    checkers: safetyCheckers,
    seeds: 1,
  });
});

test('keeps sending heartbeats while some followers do not reply', async () => {
  // If the silent followers delay the heartbeats to the others, one of those starts an election.
  for (const pair of followerPairs)
    await simulate({ scenario: isolatedFor2s(pair), checkers: safetyCheckers, seeds: 1 });
  const longLog = { currentTerm: 1, log: logOf(...Array<number>(40).fill(1)) };
  await simulateAll({
    scenarios: [
      // Each solution chooses its own RPC timeout, so this partition lasts longer than even a long timeout.
      {
        ...threeServers,
        name: 'S3 is unreachable for twelve seconds',
        script: [
          ...elect('S1', 2),
          connect(['S1', 'S2']),
          wait(12_000),
          ask('S1', put('x')),
          until(committed('S1', 2), 'S1 must commit entry 2 while it can reach a majority'),
          connect(['S1', 'S2', 'S3']),
          // Waits this long because a correct leader may have backed off exponentially throughout the partition.
          stepsWithin(30_000).until(
            committed('S3', 2),
            'S1 must bring S3 up to date once it can reach S3 again',
            raftRules.heartbeats,
          ),
        ],
      },
      // Backtracking to the end of S2's log takes longer than any election timeout, so S3 needs heartbeats meanwhile.
      {
        servers: 3,
        name: 'S2 is missing forty entries and S3 is up to date, while election timers are running',
        network: { delayMsMin: 8, delayMsMax: 8 },
        start: { S1: longLog, S2: { currentTerm: 1 }, S3: longLog },
        script: [
          ...elect('S1', 2),
          wait(700),
          expect(
            [{ node: 'S3', field: 'currentTerm', is: 2 }],
            "S1's heartbeats must keep S3 in term 2 while S1 repairs S2's log",
            raftRules.heartbeats,
          ),
        ],
      },
    ],
    checkers: safetyCheckers,
    seeds: 1,
  });
  // Only a rejected heartbeat tells S1 that S2 is behind.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'S3 is down, S2 lacks entry 1, and no client sends a command',
      start: { ...threeServers.start, S2: { currentTerm: 1 } },
      script: [
        crash('S3'),
        ...elect('S1', 2),
        until(
          [{ node: 'S2', field: 'log.length', atLeast: 1 }],
          'S1 must replicate entry 1 to S2',
          raftRules.replication,
        ),
      ],
    },
    checkers: safetyCheckers,
    seeds: 1,
  });
});

test('never reports success for a command that could still be lost', async () => {
  // S1 accepts two commands that it can't commit, and the next leader replaces their entries.
  await simulate({
    scenario: deposedInMinority('S1 gets commands while it is isolated', ['S1']),
    checkers: safetyCheckers,
    seeds: 2,
  });
  // Random leaders get commands that no follower confirms, and must reply to none.
  await sample(noEarlyReply, 3);
});

test('ignores old replies and stops acting as leader after it steps down', async () => {
  // A leader must also only append to its log (LAO), and a term must have at most one leader (ES).
  const checkers = [...safetyCheckers, 'LAO', 'ES'] as const;
  // A former leader must not commit from its old matchIndex values.
  await table({ rule: raftRules.commitment, rows: [writesAsFollowerRow] });
  // S2's acknowledgement from term 2 reaches S1 in term 4, after S2 has lost those entries.
  await simulate({
    scenario: {
      ...fiveServers,
      name: 'S1 leads terms 2 and 4; a reply from term 2 arrives in term 4',
      situations: [
        inOrder('S1 got a success of term 2 in term 4', {
          node: 'S1',
          event: { from: 'S2', reply: { term: 2, success: true } },
          before: { currentTerm: 4 },
        }),
      ],
      script: [
        ...elect('S1', 2),
        wait(70),
        connect(['S1', 'S2']),
        note('S2 takes entries 2 and 3 of term 2; what it answers is held back'),
        ...hold(['S2'], ['S1']),
        ask('S1', put('x')),
        ask('S1', put('y')),
        until([{ node: 'S2', field: 'log.length', is: 3 }], 'S1 must replicate entries 2 and 3 to S2'),
        wait(15),
        note('S5 leads term 3, and brings its own entry 2 to all'),
        connect(['S3', 'S4', 'S5']),
        ...elect('S5', 3),
        ask('S5', put('z')),
        until(committed('S5', 2), 'S5 must commit its new entry while it can reach a majority'),
        connect(allFive),
        until(
          ['S1', 'S2'].map((node) => ({ node, field: 'log.1.term', is: 3 })),
          'S5 must replicate entry 2 of term 3 to S1 and S2',
        ),
        note('S1 leads term 4; S2 has voted for it, but does not get its entry'),
        ...elect('S1', 4),
        until([{ node: 'S2', field: 'currentTerm', is: 4 }], 'S2 must adopt term 4 once it can hear S1'),
        { do: 'cut', links: [['S1', 'S2']] },
        ask('S1', put('w')),
        wait(5),
        note('now the answers of S2 arrive'),
        release,
        wait(200),
        connect(allFive),
        until(committed('S1', 3), 'S1 must commit its entry of term 4 once it can reach every server'),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers,
    seeds: 5,
  });
  // Code that awaits the write resumes as a follower, and each of its clients must still get a reply.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'S1 is deposed while it writes entry 2',
      situations: [
        inOrder('S1 stepped down during its write', {
          node: 'S1',
          after: { role: 'follower' },
          before: { role: 'leader' },
          isWriting: true,
        }),
      ],
      script: [
        ...elect('S1', 2),
        wait(70),
        note('S1 writes slowly, and reaches nobody for a moment'),
        slowDisk('S1', 80),
        {
          do: 'cut',
          links: [
            ['S1', 'S2'],
            ['S1', 'S3'],
          ],
        },
        // S1 appends more entries than S2 will. So if the code forgets a client, no later entry at the same index can
        // trigger the missing reply.
        ...['u', 'v', 'w', 'x'].map((key) => ask('S1', put(key))),
        wait(5),
        note('S2 wins term 3 with the vote of S3'),
        ...elect('S2', 3),
        ask('S2', put('y')),
        connect(['S1', 'S2', 'S3']),
        wait(900),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers,
    seeds: 2,
  });
  // Catches code that waits before it retries, and then sends entries as a follower (ROLES).
  await simulate({
    scenario: {
      ...threeServers,
      name: 'S1 gets a rejection, and at the same time learns that S3 leads term 3',
      start: { ...threeServers.start, S2: { currentTerm: 1 } },
      situations: [
        inOrder(
          'S1 got the rejection as a replaced leader',
          { node: 'S3', after: { role: 'leader' } },
          { node: 'S1', event: { reply: { term: 2, success: false } }, before: { role: 'leader' } },
        ),
      ],
      script: [
        ...hold(['S2'], ['S1']),
        ...elect('S1', 2),
        wait(30),
        ...hold(['S3'], ['S1']),
        ...elect('S3', 3),
        release,
        wait(100),
      ],
    },
    checkers: [...checkers, 'ROLES'],
    seeds: 2,
  });
  // S2 confirms entry 3 in term 2, and a different entry 3 in term 4. The second reply must count too.
  await simulate({ scenario: sameIndexConfirmedAgain, checkers, seeds: 2 });
});

test('replies correctly to every client across leader changes and retries', async () => {
  // A client must not get the result of an entry with another term or another index.
  await table({ rule: raftRules.answers, rows: otherEntryRows });
  // Clients wait at S1 for entries 2 and 3 when S3 replaces both. New clients then wait at S1 for index 3 and beyond.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'clients wait for entries that another leader overwrites, and then S1 is re-elected',
      situations: [
        inOrder(
          "S1's entry 2 was replaced",
          { node: 'S1', after: { log: { 1: { term: 2 } } } },
          { node: 'S1', after: { log: { 1: { term: 3 } } } },
        ),
      ],
      script: [
        ...elect('S1', 2),
        wait(70),
        connect(['S1']),
        ask('S1', put('x')),
        ask('S1', put('y')),
        wait(60),
        connect(['S2', 'S3']),
        ...elect('S3', 3),
        ask('S3', put('z')),
        until(committed('S3', 2), 'S3 must commit entry 2 of term 3 while it can reach a majority'),
        connect(['S1', 'S2', 'S3']),
        until([{ node: 'S1', field: 'log.1.term', is: 3 }], 'S3 must replicate entry 2 of term 3 to S1'),
        ...elect('S1', 4),
        // If commands queue on a mutex, the log grows while the third command waits. That command is a read, so its
        // result differs from the results of the puts.
        ask('S1', put('v')),
        ask('S1', put('w')),
        ask('S1', { command: { op: 'get', key: 'v' } }),
        until(committed('S1', 5), 'S1 must commit its entries of term 4 while it can reach every server'),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
  // A leader that steps down because of a reply must also answer its waiting client.
  await simulate({
    scenario: {
      ...threeServers,
      name: "S2 leads term 3, and S1 learns of that term only from S3's replies",
      script: [
        ...elect('S1', 2),
        wait(70),
        note("S1 and S2 don't hear each other; what S3 answers to S1 is held back"),
        connect(['S1', 'S3'], ['S2', 'S3']),
        ...hold(['S3'], ['S1']),
        ...elect('S2', 3),
        ask('S1', put('x')),
        release,
        until([{ node: 'S1', field: 'currentTerm', is: 3 }], "S1 must adopt term 3 from S3's replies", raftRules.terms),
      ],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers: safetyCheckers,
    seeds: 2,
  });
  // Both requests must get a reply, although they have the same clientId and seq.
  const firstRequestOfC1 = ask('S1', { command: { op: 'put', key: 'x', value: 1, clientId: 'c1', seq: 1 } });
  await simulate({
    scenario: {
      ...threeServers,
      name: 'a client retries while its first request is still waiting',
      situations: [
        inOrder(
          'the retry arrived before the commit',
          { node: 'S1', event: { kind: 'client' } },
          { node: 'S1', event: { kind: 'client' }, before: { commitIndex: 0 } },
        ),
      ],
      script: [...elect('S1', 2), wait(70), firstRequestOfC1, wait(1), firstRequestOfC1, wait(200)],
      settleWithinMs: 3000,
      mustAnswer: true,
    },
    checkers: safetyCheckers,
    seeds: 1,
  });
  // Equal commands must not share an entry.
  await table({
    rule: raftRules.answers,
    rows: [
      {
        name: 'two clients send equal commands, and a third client sends another command',
        tags: ['equal-commands'],
        servers: ['S1', 'S2', 'S3'],
        state: {
          role: 'leader',
          currentTerm: 2,
          log: logOf(1),
          nextIndex: { S2: 2, S3: 2 },
          matchIndex: { S2: 0, S3: 0 },
        },
        calls: [
          { call: 'replicate', mayWait: true },
          ...['x', 'x', 'y'].map((key) => ({ call: 'propose', with: put(key), mayWait: true as const })),
        ],
        check: appendsEqualCommands,
        because:
          'propose must append every command. Equal commands from two clients are separate requests, so each needs its own entry.',
      },
    ],
  });
});

test('makes progress despite partitions, crashes, pauses and slow disks', async () => {
  // Random faults under a steady load.
  await simulate({
    scenario: {
      name: 'five servers; duplicated and delayed messages; crashes, pauses, slow disks and partitions',
      servers: 5,
      // No random loss, because a correct solution may keep one RPC in flight per peer with a one-second timeout. Only
      // faults drop messages.
      network: { duplication: 0.1, late: 0.05, lateMsMax: 60 },
      faults: {
        kinds: ['crash', 'pause', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'slow-disk'],
        episodes: 6,
        forMs: 2500,
      },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
      mustAnswer: true,
    },
    checkers: safetyCheckers,
    seeds: 1,
  });
  // Writes are slow and elections frequent. A server may act as the leader only in a term that it has won (ROLES).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', ...safetyCheckers],
    seeds: 2,
  });
  // Every server must learn of the last commit, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 20));
  await simulate(repeatedRoles(space, { servers: 5 }, 4));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 3));
  // Clusters of one to seven servers, with up to 1,100 entries to commit, and bursts of up to 130 commands.
  await simulateAll(sizedRuns(sizes));
});
