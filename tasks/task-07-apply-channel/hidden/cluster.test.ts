import {
  allHoldEntry1,
  connect,
  crash,
  idleRuns,
  inOrder,
  note,
  outlastingRuns,
  raftRules,
  restart,
  sample,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  stepsWithin,
  test,
  wait,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { Command, Index, LogEntry, Plain } from '#tasks/task-07-apply-channel';
import { randomStepDown, space } from './fuzz.ts';
import { sizes } from './sizes.ts';

const { until, elect } = stepsWithin(3000);

type Until = Extract<ScriptStep, { do: 'until' }>;

const set = (key: string, value: Plain): Command => ({ op: 'put', key, value });
const get = (key: string): Command => ({ op: 'get', key });
const cas = (key: string, expected: Plain, value: Plain): Command => ({ op: 'cas', key, expected, value });
const fromClient = (clientId: string, seq: number, command: Command): Command => ({ ...command, clientId, seq });

const ask = (node: string, command: Command): ScriptStep => ({ do: 'ask', node, message: { command } });

const threeServers = ['S1', 'S2', 'S3'];

/** The most specific checkers for this task come first. */
const checkers = ['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER', 'COMMIT-MONO'] as const;
/** Step 1 has neither replies nor sessions, so a bug in those must not fail its tests. */
const applyCheckers = ['APPLY-ORDER', 'SMS', 'COMMIT-MONO'] as const;

function expect(all: Until['all'], otherwise: string, rule: Until['rule']): ScriptStep {
  return { do: 'expect', all, otherwise, rule };
}

const committed = (node: string, index: Index): Until['all'] => [{ node, field: 'commitIndex', atLeast: index }];

/** Waits until all of `nodes` have applied entry `index`. */
const haveApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastApplied', atLeast: index })),
    `${nodes.join(', ')} must apply the entries up to ${index}`,
    raftRules.applying,
  );

const slowMachines = (byMs: number, nodes: readonly string[] = threeServers): readonly ScriptStep[] =>
  nodes.map((node): ScriptStep => ({ do: 'slow-machine', node, byMs }));

const toEntries = (term: number, commands: readonly Command[]): LogEntry[] =>
  commands.map((command) => ({ term, command }));

/** Starts every server with `length` entries of term 1. */
const backlog = (length: number): NonNullable<Scenario['start']> => {
  const log = toEntries(
    1,
    Array.from({ length }, (_, i) => set(`k${i % 4}`, i)),
  );
  return Object.fromEntries(threeServers.map((id) => [id, { currentTerm: 1, log }]));
};

/** A generous bound for two messages of at most 10 ms each, and a write of at most 2 ms. */
const ROUND_TRIP_MS = 40;

/** The message that carries entry 8 also commits seven entries, which keeps each state machine busy for two seconds. */
const confirmWhileBusy: Scenario = {
  name: 'two followers receive entry 8 in a message that also commits seven entries',
  servers: 3,
  manualTimers: ['election'],
  start: backlog(6),
  script: [
    ...elect('S1', 2),
    wait(30),
    note('a command takes each machine 300 ms'),
    ...slowMachines(300),
    ask('S1', set('x', 1)),
    until(committed('S1', 7), 'S1 must commit entry 7 while it can reach every server', raftRules.commitment),
    ask('S1', set('x', 2)),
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
};

/** Commands arrive faster than they can be applied. Commits must not be delayed by the backlog. */
const commitWhileBusy: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'commands arrive twenty times faster than the state machines can apply them',
  machine: { workMsMin: 200, workMsMax: 200 },
  script: [
    ...elect('S1', 2),
    wait(60),
    ...Array.from({ length: 9 }, (_, i): readonly ScriptStep[] => [ask('S1', set('x', i)), wait(10)]).flat(),
    ask('S1', set('y', 'y')),
    wait(2 * ROUND_TRIP_MS),
    note(`${2 * ROUND_TRIP_MS} ms later`),
    expect(
      committed('S1', 11),
      'S1 must commit entry 11 without waiting for the state machines to apply earlier entries',
      raftRules.offPath,
    ),
  ],
  settleWithinMs: 6000,
};

const expectS1StillLeads: readonly ScriptStep[] = [
  expect(
    threeServers.map((node) => ({ node, field: 'currentTerm', is: 2 })),
    'every server must stay in term 2, because applying entries must not delay heartbeats',
    raftRules.offPath,
  ),
  expect(
    [{ node: 'S1', field: 'role', is: 'leader' }],
    'S1 must stay the leader while the servers apply entries',
    raftRules.offPath,
  ),
];

/** Forty entries commit at once. A follower campaigns after 150 to 300 ms without a heartbeat. */
const largeCommit: Omit<Scenario, 'name'> = {
  servers: 3,
  start: backlog(40),
  script: [
    ...elect('S1', 2),
    wait(60),
    ask('S1', fromClient('c1', 1, set('x', 1))),
    wait(380),
    ...expectS1StillLeads,
    ask('S1', fromClient('c1', 2, get('x'))),
    wait(500),
    ...expectS1StillLeads,
  ],
  settleWithinMs: 8000,
};

/** Commands that run at the same time would finish out of order. */
const unevenCommands: Scenario = {
  name: 'seven entries are committed at once, and each takes a different time to apply',
  servers: 3,
  manualTimers: ['election'],
  start: backlog(6),
  machine: { workMsMin: 5, workMsMax: 70 },
  script: [...elect('S1', 2), wait(60), ask('S1', set('x', 1)), haveApplied(threeServers, 7)],
};

const largeCommits: readonly Scenario[] = [
  {
    ...largeCommit,
    name: 'forty entries are committed at once, and each takes 50 ms to apply',
    machine: { workMsMin: 50, workMsMax: 50 },
  },
  {
    ...largeCommit,
    name: 'forty entries are committed at once, and a write takes 20 ms',
    disk: { writeMsMin: 20, writeMsMax: 20 },
  },
];

test('applies slow commands without making Raft wait', async () => {
  await simulate({ scenario: confirmWhileBusy, checkers: applyCheckers, seeds: 2 });
  await simulate({ scenario: commitWhileBusy, checkers: applyCheckers, seeds: 2 });
  for (const scenario of [unevenCommands, ...largeCommits])
    await simulate({ scenario, checkers: applyCheckers, seeds: 1 });
});

test('replies to clients that wait behind a long backlog', async () => {
  for (const scenario of largeCommits)
    await simulate({ scenario: { ...scenario, mustAnswer: true }, checkers: [...applyCheckers, 'ANSWER'], seeds: 2 });
});

/** Requests from three clients, with retries. Some retries arrive after the client's next request. */
const requests: readonly Command[] = [
  fromClient('c1', 1, set('k', 0)),
  fromClient('c2', 1, cas('k', 0, 1)),
  fromClient('c1', 1, set('k', 0)),
  fromClient('c3', 5, get('k')),
  fromClient('c2', 1, cas('k', 0, 1)),
  fromClient('c1', 2, cas('k', 1, 2)),
  fromClient('c2', 2, cas('k', 1, 3)),
  fromClient('c1', 1, set('k', 0)),
  fromClient('c2', 2, cas('k', 1, 3)),
  fromClient('c1', 2, cas('k', 1, 2)),
];

/** Separate heartbeats and replies advance commitIndex while the state machine is busy. */
const commitsDuringApply: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'new entries are committed while the state machines are busy with earlier entries',
  machine: { workMsMin: 20, workMsMax: 70 },
  script: [
    ...elect('S1', 2),
    wait(60),
    ...requests.flatMap((command, i) => [ask('S1', command), wait(5 + 8 * (i % 4))]),
    wait(800),
    note('once more, with S2 and then S1 paused for a while'),
    { do: 'pause', node: 'S2' },
    ...requests.slice(3).flatMap((command, i) => [ask('S1', command), wait(3 + 9 * (i % 3))]),
    { do: 'resume', node: 'S2' },
    wait(40),
    { do: 'pause', node: 'S1' },
    wait(120),
    { do: 'resume', node: 'S1' },
    wait(800),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** Entries committed while the state machine is busy must be applied even if no further message arrives. */
const isolatedWhileApplying: Scenario = {
  ...allHoldEntry1(threeServers),
  name: "entries are committed while S1's state machine is busy, and then S1 is isolated",
  script: [
    ...elect('S1', 2),
    ...slowMachines(150, ['S1']),
    ask('S1', set('x', 1)),
    until(
      committed('S1', 2),
      'S1 must replicate and commit entry 2, even if its state machine is busy',
      raftRules.commitment,
    ),
    ask('S1', set('x', 2)),
    ask('S1', set('x', 3)),
    until(
      committed('S1', 4),
      'S1 must replicate and commit entry 4, even if its state machine is busy',
      raftRules.commitment,
    ),
    connect(['S1'], ['S2', 'S3']),
    haveApplied(['S1'], 4),
  ],
};

/** Catches code that resets its apply timer on every commit and so never applies under constant load. */
const constantLoad: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a single server gets a command every 4 ms for three seconds',
  disk: { writeMsMin: 1, writeMsMax: 1 },
  script: [
    ...elect('S1', 2),
    ...Array.from({ length: 750 }, (_, i) => [ask('S1', set('x', i)), wait(4)]).flat(),
    expect(
      [{ node: 'S1', field: 'lastApplied', atLeast: 2 }],
      'S1 must apply entry 2 even while new commands keep arriving',
      raftRules.applying,
    ),
  ],
};

test('executes each request once when the state machine is slow', async () => {
  await simulate({ scenario: commitsDuringApply, checkers, seeds: 3 });
  await simulate({ scenario: isolatedWhileApplying, checkers, seeds: 3 });
  await simulate({ scenario: constantLoad, checkers, seeds: 1 });
});

/** S1 commits a request but crashes before its slow state machine produces the reply. */
const retriedAtNextLeader: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'the leader crashes after the commit but before the reply, and the client retries at the next leader',
  script: [
    ...elect('S1', 2),
    ask('S1', set('x', 0)),
    haveApplied(threeServers, 2),
    ...slowMachines(500, ['S1']),
    note('c1 asks S1, which commits the request and is gone before its machine has executed it'),
    ask('S1', fromClient('c1', 1, cas('x', 0, 1))),
    until(
      [...committed('S2', 3), ...committed('S3', 3)],
      "S2 and S3 must learn that entry 3 is committed, even while S1's state machine is busy",
      raftRules.commitment,
    ),
    crash('S1'),
    ...elect('S2', 3),
    ask('S2', fromClient('c2', 1, set('x', 0))),
    note('c1 asks again, at S2; x is 0 again by now'),
    ask('S2', fromClient('c1', 1, cas('x', 0, 1))),
    ask('S2', fromClient('c2', 2, get('x'))),
    // A solution may reply to a retry without appending it to the log, so this index is only a lower bound.
    haveApplied(['S2', 'S3'], 5),
    wait(100),
    ...slowMachines(0, ['S1']),
    restart('S1'),
    haveApplied(threeServers, 5),
    wait(100),
    note('S3 leads; it has answered neither client before'),
    ...elect('S3', 4),
    ask('S3', fromClient('c1', 1, cas('x', 0, 1))),
    ask('S3', fromClient('c2', 2, get('x'))),
    wait(100),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** The first copy of the request is overwritten by the next leader, so the retry must be executed. */
const firstCopyIsLost: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a request reaches an isolated leader, and the client retries at the next leader',
  script: [
    ...elect('S1', 2),
    wait(60),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', fromClient('c2', 1, set('x', 'lost'))),
    ask('S1', fromClient('c1', 1, set('x', 1))),
    wait(60),
    ...elect('S2', 3),
    ask('S2', fromClient('c1', 1, set('x', 1))),
    ask('S2', set('x', 2)),
    haveApplied(['S2', 'S3'], 3),
    connect(threeServers),
    ask('S2', fromClient('c1', 1, set('x', 1))),
    ask('S2', get('x')),
    haveApplied(threeServers, 4),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** Retries arrive before the original requests commit. */
const retriedBeforeCommit: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'requests and their retries are in the log together before anything is committed',
  situations: [
    inOrder('the retries arrived before the first commit', {
      node: 'S1',
      event: { message: { command: { clientId: 'c3' } } },
      before: { commitIndex: 0 },
    }),
  ],
  machine: { workMsMin: 10, workMsMax: 10 },
  script: [
    ...elect('S1', 2),
    wait(60),
    ask('S1', fromClient('c1', 1, set('x', 0))),
    ask('S1', fromClient('c2', 1, cas('x', 0, 1))),
    ask('S1', fromClient('c1', 1, set('x', 0))),
    ask('S1', fromClient('c2', 1, cas('x', 0, 1))),
    ask('S1', fromClient('c3', 1, get('x'))),
    until([{ node: 'S1', field: 'lastApplied', atLeast: 4 }], 'S1 must apply the entries up to 4', raftRules.applying),
    ask('S1', fromClient('c2', 1, cas('x', 0, 1))),
    wait(150),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

test('detects a retry that the client sends to a new leader', async () => {
  for (const scenario of [retriedAtNextLeader, firstCopyIsLost, retriedBeforeCommit])
    await simulate({ scenario, checkers, seeds: 3 });
});

/** Starts every server with all requests in its log, including the retries. */
const startWithRequests: NonNullable<Scenario['start']> = Object.fromEntries(
  threeServers.map((id) => [id, { currentTerm: 1, log: toEntries(1, requests) }]),
);

/**
 * Builds a scenario in which S2 crashes while it applies a batch, and replays its log after the restart. Then all
 * servers crash and replay their logs.
 */
function crashInABatch(afterEffects: number): Scenario {
  return {
    name: `S2 has ten entries to apply, and crashes after ${afterEffects} effects (such as writes or sends); then all servers crash`,
    // S2's first two effects store and acknowledge entry 11.
    situations:
      afterEffects > 2
        ? [
            inOrder(
              'S2 crashed after it had begun to apply',
              { node: 'S2', departure: { kind: 'apply' } },
              { node: 'S2', kind: 'crash' },
              { node: 'S1', kind: 'crash' },
            ),
          ]
        : [],
    servers: 3,
    manualTimers: ['election'],
    start: startWithRequests,
    machine: { workMsMin: 5, workMsMax: 20 },
    script: [
      ...elect('S1', 2),
      wait(60),
      ask('S1', fromClient('c3', 6, get('k'))),
      { do: 'crash', node: 'S2', afterEffects },
      wait(120),
      crash('S2'),
      restart('S2'),
      haveApplied(threeServers, 11),
      ...threeServers.map((node): ScriptStep => crash(node)),
      ...threeServers.map((node): ScriptStep => restart(node)),
      wait(5),
      ...elect('S2', 3),
      ask('S2', fromClient('c3', 6, get('k'))),
      ask('S2', fromClient('c1', 2, cas('k', 1, 2))),
      wait(30),
      crash('S2'),
      restart('S2'),
      wait(5),
      ...elect('S3', 4),
      ask('S3', fromClient('c2', 2, cas('k', 1, 3))),
      wait(100),
    ],
    settleWithinMs: 3000,
    mustAnswer: true,
  };
}

test('rebuilds the same state if it crashes while applying entries', async () => {
  for (const afterEffects of [2, 5, 9]) await simulate({ scenario: crashInABatch(afterEffects), checkers, seeds: 2 });
});

/** S1 is deposed while clients wait for both committed and uncommitted entries, and is then re-elected. */
const deposedWhileBusy: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a leader steps down while its state machine is busy and clients are waiting, and is then re-elected',
  script: [
    ...elect('S1', 2),
    wait(60),
    note('entries 2 and 3 are committed, and the machine of S1 takes 150 ms for each; entries 4 and 5 reach nobody'),
    ...slowMachines(150, ['S1']),
    ask('S1', fromClient('c1', 1, set('x', 1))),
    ask('S1', fromClient('c2', 1, get('x'))),
    until(
      [...committed('S1', 3), ...['S2', 'S3'].map((node) => ({ node, field: 'log.length', is: 3 }))],
      'S1 must replicate and commit entry 3, even if its state machine is busy',
      raftRules.commitment,
    ),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', fromClient('c1', 2, set('x', 2))),
    ask('S1', fromClient('c3', 1, get('x'))),
    wait(60),
    ...elect('S3', 3),
    ask('S3', fromClient('c1', 2, set('x', 2))),
    ask('S3', fromClient('c4', 1, set('x', 4))),
    haveApplied(['S2', 'S3'], 5),
    connect(threeServers),
    until(
      [{ node: 'S1', field: 'log.4.term', is: 3 }],
      'S1 must store entry 5 of term 3 once the partition heals',
      raftRules.replication,
    ),
    ...elect('S1', 4),
    ask('S1', fromClient('c3', 1, get('x'))),
    ask('S1', fromClient('c1', 2, set('x', 2))),
    wait(300),
  ],
  settleWithinMs: 4000,
  mustAnswer: true,
};

/** The waiting clients change while the state machine executes one entry. */
const reelectedWhileBusy: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a leader steps down and is re-elected while its state machine executes one entry',
  script: [
    ...elect('S1', 2),
    ...slowMachines(400, ['S1']),
    ask('S1', fromClient('c1', 1, set('x', 1))),
    until(
      [...committed('S1', 2), { node: 'S3', field: 'log.length', is: 2 }],
      'S1 must replicate and commit entry 2, even if its state machine is busy',
      raftRules.commitment,
    ),
    ...elect('S3', 3),
    ...elect('S1', 4),
    ask('S1', fromClient('c2', 1, get('x'))),
    wait(900),
  ],
  settleWithinMs: 4000,
  mustAnswer: true,
};

/** Requests that are pending when S1 crashes need no reply. Requests that arrive after the restart must get one. */
const leaderRestarts: Scenario = {
  ...allHoldEntry1(threeServers),
  manualTimers: [],
  name: 'the leader crashes while clients are waiting, and restarts',
  machine: { workMsMin: 10, workMsMax: 30 },
  script: [
    ...elect('S1', 2),
    wait(70),
    ask('S1', fromClient('c1', 1, set('x', 1))),
    ask('S1', fromClient('c2', 1, set('x', 2))),
    wait(25),
    crash('S1'),
    restart('S1'),
    note('a server that misses its heartbeats starts an election; one of the three will lead'),
    wait(700),
    ...threeServers.flatMap((node) => [
      ask(node, fromClient('c1', 1, set('x', 1))),
      ask(node, fromClient('c2', 2, get('x'))),
    ]),
    wait(30),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

test('replies to every client across leader changes', async () => {
  for (const scenario of [deposedWhileBusy, reelectedWhileBusy, leaderRestarts])
    await simulate({ scenario, checkers, seeds: 2 });
  await sample(randomStepDown, 5);
});

/** Generates requests from four clients, each sent up to three times, occasionally with an outdated sequence number. */
function requestWithRetries(count: number): object {
  const client = count % 4;
  const round = Math.floor(count / 4);
  const seq = Math.floor(round / 2) - (round % 7 === 3 ? 1 : 0);
  const key = `k${(seq + client) % 3}`;
  const commands: readonly Command[] = [
    cas(key, seq, { seq }),
    set(key, seq + 1),
    get(key),
    cas(key, seq + 1, seq),
    { op: 'delete', key },
  ];
  return { command: fromClient(`c${client}`, seq, commands[(seq * 3 + client + 5) % commands.length] as Command) };
}

test('keeps state and sessions identical through crashes and partitions', async () => {
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes, pauses, partitions, slow state machines and client retries',
      servers: 5,
      network: { loss: 0.03, duplication: 0.1, late: 0.05 },
      machine: { workMsMin: 0, workMsMax: 20 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'slow-disk', 'slow-machine', 'slow-machine'],
        episodes: 6,
        forMs: 2500,
      },
      workload: { everyMs: 35, command: requestWithRetries },
      settleWithinMs: 10_000,
      mustAnswer: true,
    },
    checkers,
    seeds: 5,
  });
  await simulate(
    simulationOf(space, { servers: 1, faults: ['reboot'], levels: ['heavy load', 'erratic state machines'] }),
  );
  await simulateAll(idleRuns(space));
  await simulateAll(idleRuns(space, { servers: 1, levels: ['heavy load', 'very slow state machines'] }));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
