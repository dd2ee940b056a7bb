import {
  allHoldEntry1,
  connect,
  crash,
  idleRuns,
  inOrder,
  note,
  outlastingRuns,
  raftRules,
  release,
  restart,
  sample,
  simulate,
  simulateAll,
  sizedRuns,
  stepsWithin,
  test,
  wait,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { Command, Index, LogEntry, Plain, RaftState } from '#tasks/task-04-state-machine';
import { cas, get, set } from './commands.ts';
import { backlogSimulation, committedLogs, machineCalls, manyKeys, space } from './fuzz.ts';
import { sizes } from './sizes.ts';

const { until, elect } = stepsWithin(1500);

const ask = (node: string, command: Command): ScriptStep => ({ do: 'ask', node, message: { command } });
const unknownCommand = { op: 'increment', key: '9', value: 1 } as unknown as Command;

/** Waits until lastApplied equals `index` on all of `nodes`. */
const haveApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastApplied', is: index })),
    `${nodes.join(', ')} must apply exactly the entries up to ${index}`,
    raftRules.applying,
  );

const threeServers = ['S1', 'S2', 'S3'];
const fiveServers = ['S1', 'S2', 'S3', 'S4', 'S5'];

const checkers = ['REPLIES', 'APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'] as const;

/** S1 and S2 have an entry 2 that never reaches a majority. S3 then commits a different entry 2. */
const replacedAtFollower: Scenario = {
  ...allHoldEntry1(fiveServers),
  name: 'entry 2 of term 2 is on two servers of five when term 3 begins',
  script: [
    ...elect('S1', 2),
    wait(20),
    note('S1 and S2 are cut off, and S1 gets a command'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ask('S1', set('x', 'lost')),
    until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2'),
    wait(60),
    note('the others elect S3, which commits another entry 2'),
    ...elect('S3', 3),
    ask('S3', set('x', 'kept')),
    haveApplied(['S3', 'S4', 'S5'], 2),
    connect(fiveServers),
    haveApplied(fiveServers, 2),
    ask('S3', get('x')),
    haveApplied(fiveServers, 3),
  ],
};

/** S1 appends entries while partitioned, and the next leader replaces them. */
const replacedAtLeader: Scenario = {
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
    ask('S1', set('x', 1)),
    haveApplied(threeServers, 2),
    note('S1 is cut off, and two commands reach it'),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', set('x', 'lost')),
    ask('S1', cas('x', 'lost', 'lost too')),
    wait(60),
    ...elect('S2', 3),
    ask('S2', cas('x', 1, 2)),
    haveApplied(['S2', 'S3'], 3),
    connect(threeServers),
    ask('S2', get('x')),
    haveApplied(threeServers, 4),
  ],
};

/** Catches code that reads ahead of commitIndex, and applies what it has read once commitIndex gets there. */
const replacedWhileApplying: Scenario = {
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
    { do: 'hold', from: 'S2', to: 'S1' },
    ask('S1', set('x', 1)),
    wait(60),
    note("S1 is cut off and appends entry 3; only then does S2's confirmation of entry 2 arrive"),
    { do: 'cut', links: [['S1', 'S2'] as const, ['S1', 'S3'] as const, ['S3', 'S1'] as const] },
    ask('S1', set('x', 'lost')),
    release,
    wait(5),
    connect(['S1'], ['S2', 'S3']),
    ...elect('S2', 3),
    ask('S2', set('x', 'kept')),
    connect(threeServers),
    haveApplied(['S1'], 3),
  ],
};

/** A single server is its own majority, but only for the entries on its disk. */
const singleServer: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a single server with a slow disk gets a command',
  script: [
    { do: 'slow-disk', node: 'S1', byMs: 20 },
    ...elect('S1', 2),
    ask('S1', set('x', 1)),
    // ctx.apply shows only after the writes before it.
    wait(60),
    haveApplied(['S1'], 2),
  ],
};

test('never applies an entry that a later leader replaces', async () => {
  await simulate({ scenario: replacedAtLeader, checkers, seeds: 5 });
  await simulate({ scenario: replacedAtFollower, checkers, seeds: 5 });
  // REPLICAS would report different stores, before SMS can report the wrong entry that causes them.
  await simulateAll({ scenarios: [replacedWhileApplying, singleServer], checkers: ['APPLY-ORDER', 'SMS'], seeds: 1 });
});

const toEntries = (term: number, commands: readonly Command[]): LogEntry[] =>
  commands.map((command) => ({ term, command }));

/** The commands in every server's log at the start of the run. */
const history: readonly Command[] = [
  set('a', { n: 1, of: [1, 2] }),
  set('__proto__', 'p'),
  cas('a', { of: [1, 2], n: 1 }, { n: 2 }),
  unknownCommand,
  cas('b', 1, 2),
  { op: 'delete', key: '__proto__' },
  set('10', 'ten'),
  set('9', 'nine'),
  get('a'),
];

const stateWithHistory: Partial<RaftState> = { currentTerm: 1, log: toEntries(1, history) };

test('rebuilds the same state from the log after a crash', async () => {
  await simulate({
    scenario: {
      name: 'servers crash one after the other, and apply their logs again from the first entry',
      servers: 3,
      manualTimers: ['election'],
      start: Object.fromEntries(threeServers.map((id) => [id, { ...stateWithHistory }])),
      script: [
        ...elect('S1', 2),
        ask('S1', set('10', { list: [0] })),
        haveApplied(threeServers, 10),
        note('S3 is gone while more is committed'),
        crash('S3'),
        ask('S1', cas('10', { list: [0] }, { list: [1] })),
        ask('S1', cas('a', { n: 1 }, 'too late')),
        ask('S1', get('10')),
        haveApplied(['S1', 'S2'], 13),
        restart('S3'),
        haveApplied(threeServers, 13),
        note('then all of them crash, and S2 leads'),
        ...threeServers.map((node): ScriptStep => crash(node)),
        ...threeServers.map((node): ScriptStep => restart(node)),
        wait(5),
        ...elect('S2', 3),
        ask('S2', get('a')),
        haveApplied(threeServers, 14),
      ],
    },
    checkers,
    seeds: 2,
  });
  await simulate(backlogSimulation(300));
});

/**
 * Builds a scenario in which commands commit in quick succession while `makeSlow` delays each server's state machine or
 * disk.
 */
const slowScenario = (name: string, makeSlow: (node: string) => ScriptStep): Scenario => ({
  ...allHoldEntry1(threeServers),
  name,
  script: [
    ...elect('S1', 2),
    ask('S1', set('k', 'k')),
    haveApplied(threeServers, 2),
    ...threeServers.map(makeSlow),
    ask('S1', cas('k', 'k', 1)),
    wait(15),
    ask('S1', cas('k', 1, 2)),
    wait(15),
    ask('S1', cas('k', 2, 3)),
    haveApplied(threeServers, 5),
    ask('S1', get('k')),
    haveApplied(threeServers, 6),
  ],
});

const isolatedWhileApplying: Scenario = {
  ...allHoldEntry1(threeServers),
  name: "entries are committed while S1's state machine is busy, and then S1 is isolated",
  script: [
    ...elect('S1', 2),
    { do: 'slow-machine', node: 'S1', byMs: 150 },
    ask('S1', set('k', 1)),
    until([{ node: 'S1', field: 'commitIndex', is: 2 }], 'S1 must commit entry 2 while its state machine is busy'),
    ask('S1', cas('k', 1, 2)),
    ask('S1', cas('k', 2, 3)),
    until([{ node: 'S1', field: 'commitIndex', is: 4 }], 'S1 must commit entry 4 while its state machine is busy'),
    connect(['S1'], ['S2', 'S3']),
    haveApplied(['S1'], 4),
  ],
};

const isolatedWhileWriting: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'S2 has a slow disk; it learns of two commits in a row, and then is isolated',
  situations: [
    inOrder('S2 learned of the second commit during a write', {
      node: 'S2',
      after: { commitIndex: 3 },
      before: { commitIndex: 2 },
      isWriting: true,
    }),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    { do: 'slow-disk', node: 'S2', byMs: 100 },
    ...[2, 3].flatMap((index) => [
      ask('S1', set('k', index)),
      until([{ node: 'S2', field: 'commitIndex', is: index }], `S2 must learn that entry ${index} is committed`),
    ]),
    connect(['S1', 'S3']),
    { do: 'slow-disk', node: 'S2', byMs: 0 },
    haveApplied(['S2'], 3),
  ],
};

test('applies each entry once when the state machine or disk is slow', async () => {
  const slowMachine = slowScenario(
    'each command takes the state machine 60 ms, and commands arrive faster than that',
    (node) => ({
      do: 'slow-machine',
      node,
      byMs: 60,
    }),
  );
  await simulate({ scenario: slowMachine, checkers, seeds: 3 });
  const slowDisk = slowScenario('each disk write takes 60 ms, and commands arrive faster than that', (node) => ({
    do: 'slow-disk',
    node,
    byMs: 60,
  }));
  await simulate({ scenario: slowDisk, checkers, seeds: 3 });
  await simulate({ scenario: isolatedWhileApplying, checkers, seeds: 3 });
  await simulate({ scenario: isolatedWhileWriting, checkers, seeds: 2 });
});

test('sends no client replies when servers in a cluster apply entries', () =>
  simulate({
    scenario: {
      ...allHoldEntry1(threeServers),
      name: 'clients send commands to the leader, and the followers apply them too',
      script: [
        ...elect('S1', 2),
        ask('S1', set('x', 1)),
        haveApplied(threeServers, 2),
        ask('S2', get('x')),
        ask('S1', get('x')),
        ask('S1', cas('x', 2, 3)),
        haveApplied(threeServers, 4),
        wait(120),
      ],
    },
    checkers,
    seeds: 2,
  }));

/** Generates a mix of operations, some of which fail, on keys that plain objects tend to mishandle. */
function edgeCaseCommand(count: number): object {
  const key = ['10', '9', '__proto__', 'constructor', ''][count % 5] as string;
  const value: Plain = count % 3 === 0 ? { n: count, in: { key } } : count % 2 === 0 ? [count] : count;
  const commands: readonly Command[] = [
    set(key, value),
    cas(key, value, { n: count }),
    set(key, count),
    cas(key, count - 4, { from: count }),
    get(key),
    { op: 'delete', key },
    unknownCommand,
  ];
  return { command: commands[(count * 3) % commands.length] };
}

test('keeps all stores identical through crashes and partitions', async () => {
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
    seeds: 6,
  });
  await sample(machineCalls, 25);
  await sample(committedLogs, 10);
  await sample(manyKeys, 1);
  await simulateAll(idleRuns(space));
  await simulateAll(idleRuns(space, { servers: 1, levels: ['heavy load', 'very slow machines'] }));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
