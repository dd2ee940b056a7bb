// Runs the learner's state machine in a Raft cluster. Committed entries must be applied in order, each once
// (APPLY-ORDER), and no two servers may apply different entries at one index (SMS). Results (RESULT) and stores
// (REPLICAS) must agree everywhere. A reply must have the shape that its request requires (REPLIES), and a client may
// get only the result of its own, committed command (ANSWER).

import { allHoldEntry1, idleRuns, inOrder, outlastingRuns, repeatedRoles } from '#harness/suite';
import { sample, simulate, simulateAll, sizedRuns, test } from '#harness/suite';
import { ask, connect, crash, hold, note, release, restart, slowDisk, wait } from '#harness/suite';
import { cas, get, logWith, set } from './calls.ts';
import { committedLogs, machineCalls, manyKeys, space } from './fuzz.ts';
import { backlogSimulation, edgeCaseCommand, elect, haveApplied } from './scenarios.ts';
import { slowScenario, threeServers, unknownIncrement, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

const checkers = ['REPLIES', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'] as const;

test('never applies an entry that a later leader replaces', async () => {
  // A leader must not apply its own entries before they are committed, because the next leader may replace them.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'a leader is partitioned from the others and keeps accepting commands',
      situations: [
        inOrder(
          "S1's entry 3 was replaced",
          { node: 'S1', after: { log: { 2: { term: 2 } } } },
          { node: 'S1', after: { log: { 2: { term: 3 } } } },
        ),
      ],
      script: [
        ...elect('S1', 2),
        ask('S1', { command: set('x', 1) }),
        haveApplied(threeServers, 2),
        note('S1 is cut off, and two commands reach it'),
        connect(['S1'], ['S2', 'S3']),
        ask('S1', { command: set('x', 'lost') }),
        ask('S1', { command: cas('x', 'lost', 'lost too') }),
        wait(60),
        ...elect('S2', 3),
        ask('S2', { command: cas('x', 1, 2) }),
        haveApplied(['S2', 'S3'], 3),
        connect(threeServers),
        ask('S2', { command: get('x') }),
        haveApplied(threeServers, 4),
      ],
    },
    checkers,
    seeds: 2,
  });
  // REPLICAS is omitted: it would report different stores before SMS can report the wrong entry that causes them.
  await simulateAll({
    scenarios: [
      // Catches code that reads ahead of commitIndex, and applies what it has read once commitIndex gets there.
      {
        ...allHoldEntry1(threeServers),
        name: "S1's uncommitted entry 3 is replaced while its state machine is busy with earlier entries",
        network: { delayMsMin: 1, delayMsMax: 1 },
        situations: [
          inOrder(
            'S1 committed entry 2 with its own entry 3 in the log, which was then replaced',
            { node: 'S1', before: { commitIndex: 0 }, after: { commitIndex: 2, log: { 2: { term: 2 } } } },
            { node: 'S1', after: { log: { 2: { term: 3 } } } },
          ),
        ],
        script: [
          ...elect('S1', 2),
          wait(20),
          { do: 'slow-machine', node: 'S1', byMs: 200 },
          connect(['S1', 'S2']),
          ...hold(['S2'], ['S1']),
          ask('S1', { command: set('x', 1) }),
          wait(60),
          note("S1 is cut off and appends entry 3; only then does S2's confirmation of entry 2 arrive"),
          { do: 'cut', links: [['S1', 'S2'] as const, ['S1', 'S3'] as const, ['S3', 'S1'] as const] },
          ask('S1', { command: set('x', 'lost') }),
          release,
          wait(5),
          connect(['S1'], ['S2', 'S3']),
          ...elect('S2', 3),
          ask('S2', { command: set('x', 'kept') }),
          connect(threeServers),
          haveApplied(['S1'], 3),
        ],
      },
      // A single server is its own majority, but only for the entries on its disk.
      {
        ...allHoldEntry1(['S1']),
        name: 'a single server with a slow disk gets a command',
        script: [
          slowDisk('S1', 20),
          ...elect('S1', 2),
          ask('S1', { command: set('x', 1) }),
          // ctx.apply shows only after the writes before it.
          wait(60),
          haveApplied(['S1'], 2),
        ],
      },
    ],
    checkers: ['APPLY-ORDER', 'SMS'],
    seeds: 1,
  });
});

test('rebuilds the same state from the log after a crash', async () => {
  // Every server starts with this log, which includes failing commands and unusual keys.
  const log = logWith([
    set('a', { n: 1, of: [1, 2] }),
    set('__proto__', 'p'),
    cas('a', { of: [1, 2], n: 1 }, { n: 2 }),
    unknownIncrement,
    cas('b', 1, 2),
    { op: 'delete', key: '__proto__' },
    set('10', 'ten'),
    set('9', 'nine'),
    get('a'),
  ]);
  // A restarted server applies its log from the first entry, and must arrive at the same store as the others.
  await simulate({
    scenario: {
      name: 'servers crash one after the other, and apply their logs again from the first entry',
      servers: 3,
      manualTimers: ['election'],
      start: Object.fromEntries(threeServers.map((id) => [id, { currentTerm: 1, log }])),
      script: [
        ...elect('S1', 2),
        ask('S1', { command: set('10', { list: [0] }) }),
        haveApplied(threeServers, 10),
        note('S3 is gone while more is committed'),
        crash('S3'),
        ask('S1', { command: cas('10', { list: [0] }, { list: [1] }) }),
        ask('S1', { command: cas('a', { n: 1 }, 'too late') }),
        ask('S1', { command: get('10') }),
        haveApplied(['S1', 'S2'], 13),
        restart('S3'),
        haveApplied(threeServers, 13),
        note('then all of them crash, and S2 leads'),
        ...threeServers.map(crash),
        ...threeServers.map(restart),
        wait(5),
        ...elect('S2', 3),
        ask('S2', { command: get('a') }),
        haveApplied(threeServers, 14),
      ],
    },
    checkers,
    seeds: 1,
  });
  // One call of applyCommitted must apply 300 entries, because no further call follows.
  await simulate(backlogSimulation(300));
});

test('applies each entry once when the state machine or disk is slow', async () => {
  // Further entries are committed while the machine is busy. Each cas succeeds only right after the one before it.
  await simulate({
    scenario: slowScenario(
      'each command takes the state machine 60 ms, and commands arrive faster than that',
      (node) => ({ do: 'slow-machine', node, byMs: 60 }),
    ),
    checkers,
    seeds: 2,
  });
  // The same commands, for code that waits for a write while it applies entries.
  await simulate({
    scenario: slowScenario('each disk write takes 60 ms, and commands arrive faster than that', (node) =>
      slowDisk(node, 60),
    ),
    checkers,
    seeds: 1,
  });
  // S1 must apply the entries that were committed while it was busy, although no further message reaches it.
  await simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: "entries are committed while S1's state machine is busy, and then S1 is isolated",
      script: [
        ...elect('S1', 2),
        { do: 'slow-machine', node: 'S1', byMs: 150 },
        ask('S1', { command: set('k', 1) }),
        until([{ node: 'S1', field: 'commitIndex', is: 2 }], 'S1 must commit entry 2 while its state machine is busy'),
        ask('S1', { command: cas('k', 1, 2) }),
        ask('S1', { command: cas('k', 2, 3) }),
        until([{ node: 'S1', field: 'commitIndex', is: 4 }], 'S1 must commit entry 4 while its state machine is busy'),
        connect(['S1'], ['S2', 'S3']),
        haveApplied(['S1'], 4),
      ],
    },
    checkers,
    seeds: 1,
  });
});

test('sends no client replies when servers in a cluster apply entries', () =>
  simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'clients send commands to the leader, and the followers apply them too',
      script: [
        ...elect('S1', 2),
        ask('S1', { command: set('x', 1) }),
        haveApplied(threeServers, 2),
        ask('S2', { command: get('x') }),
        ask('S1', { command: get('x') }),
        ask('S1', { command: cas('x', 2, 3) }),
        haveApplied(threeServers, 4),
        wait(120),
      ],
    },
    checkers,
    seeds: 1,
  }));

test('keeps all stores identical through crashes and partitions', async () => {
  // Random faults under a steady load, with failing commands and keys that plain objects tend to mishandle.
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes, partitions, slow machines',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      machine: { workMsMin: 0, workMsMax: 20 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'slow-disk', 'slow-machine'],
        episodes: 6,
        forMs: 2500,
      },
      workload: { everyMs: 40, command: edgeCaseCommand },
      settleWithinMs: 10_000,
    },
    checkers: [...checkers, 'COMMIT-MONO'],
    seeds: 1,
  });
  // Random commands, digests and out-of-order entries, compared with a model of the store.
  await sample(machineCalls, 25);
  // Random logs that are committed in batches, and whose uncommitted entries are replaced in between.
  await sample(committedLogs, 10);
  // Random commands and digests on a store that starts with up to 300 keys.
  await sample(manyKeys, 1);
  // Every server must apply the last commit, although no further command arrives.
  await simulateAll(idleRuns(space));
  // A write, a message, a timer or the execution of a command is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 8));
  // Clusters of one or three servers, with up to 1,100 entries to apply.
  await simulateAll(sizedRuns(sizes));
});
