import {
  allHoldEntry1,
  connect,
  note,
  overtakenByTerm,
  put,
  raftRules,
  simulate,
  simulateAll,
  stepsWithin,
  test,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { Index } from '#tasks/task-09-snapshots';

const { until, elect, keepsTermOfAnswer } = stepsWithin(5000);

/** So many applied entries may lie in a log, at most; so many commands are more than that. */
const RETAINED_MAX = 20;
const MANY = 24;

const everyRule = [
  'DUR',
  'COMMIT-MONO',
  'MATCH-SOUND',
  'SNAPSHOT',
  'LM',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
] as const;

const servers = ['S1', 'S2', 'S3'];
const threeServers = allHoldEntry1(servers);

const ask = (node: string, message: unknown): ScriptStep => ({ do: 'ask', node, message });

/** Commands that reach a server one after the other. */
function many(node: string, count: number, everyMs: number, first = 1): readonly ScriptStep[] {
  return Array.from({ length: count }, (_, i) => [ask(node, put(`k${first + i}`)), wait(everyMs)]).flat();
}

const applies = (nodes: readonly string[], index: Index) =>
  nodes.map((node) => ({ node, field: 'lastApplied', is: index }));

const allApply = (nodes: readonly string[], index: Index): ScriptStep =>
  until(applies(nodes, index), `a server has not applied the ${index} entries that are committed`);

const isBounded: ScriptStep = {
  do: 'expect',
  all: servers.map((node) => ({ node, field: 'log.length', atMost: RETAINED_MAX })),
  otherwise: 'a server has applied everything, and keeps more and more of it in its log',
  rule: raftRules.compaction,
};

const hasCut = (node: string, index: Index): ScriptStep => ({
  ...(until(
    [{ node, field: 'lastDiscardedIndex', atLeast: index }],
    `${node} has applied more than ${RETAINED_MAX + index} entries, and has cut nothing off its log`,
  ) as Extract<ScriptStep, { do: 'until' }>),
  rule: raftRules.compaction,
});

/** The length of its log would not tell: a server may cut off whatever it has applied. */
const s3HasTwoEntries = until([{ node: 'S1', field: 'matchIndex.S3', is: 2 }], 'S3 has not confirmed two entries');

const restartAll: readonly ScriptStep[] = [
  ...servers.map((node): ScriptStep => ({ do: 'crash', node })),
  ...servers.map((node): ScriptStep => ({ do: 'restart', node })),
];

const longLife: Scenario = {
  ...threeServers,
  name: 'forty commands, then all servers restart',
  script: [
    ...elect('S1', 2),
    ...many('S1', 40, 8),
    allApply(servers, 42),
    wait(150),
    isBounded,
    note('all servers lose their memory'),
    ...restartAll,
    ...elect('S2', 3),
    allApply(servers, 43),
    ...many('S2', MANY, 8, 41),
    allApply(servers, 43 + MANY),
    wait(150),
    isBounded,
  ],
};

test('keeps a bounded log, and restarts from its snapshot', () =>
  simulate({ scenario: longLife, checkers: everyRule, seeds: 3 }));

type Absence = readonly [name: string, leaves: readonly ScriptStep[], returns: readonly ScriptStep[]];

const absences: readonly Absence[] = [
  ['is cut off', [connect(['S1', 'S2'])], [connect(servers)]],
  ['is paused', [{ do: 'pause', node: 'S3' }], [{ do: 'resume', node: 'S3' }]],
  ['has crashed', [{ do: 'crash', node: 'S3' }], [{ do: 'restart', node: 'S3' }]],
];

/** S3 misses so much that only a snapshot can help. */
const withoutS3 = (leaves: readonly ScriptStep[] = [connect(['S1', 'S2'])]): readonly ScriptStep[] => [
  ...elect('S1', 2),
  s3HasTwoEntries,
  ...leaves,
  ...many('S1', MANY, 8),
  hasCut('S1', 3),
];

/** It goes on with entries from there. */
function laggard([name, leaves, returns]: Absence): Scenario {
  return {
    ...threeServers,
    name: `S3 ${name} for a while`,
    network: { duplication: 0.2, late: 0.1 },
    script: [
      ...withoutS3(leaves),
      note('S3 comes back, and its machine is slow'),
      { do: 'slow-machine', node: 'S3', byMs: 15 },
      ...returns,
      allApply(servers, 2 + MANY),
      note('from here on AppendEntries will do'),
      ...many('S1', 6, 20, MANY + 1),
      allApply(servers, 8 + MANY),
      note('S1 is gone; S3 leads, with the log that it has received'),
      { do: 'crash', node: 'S1' },
      ...elect('S3', 3),
      until(applies(['S2', 'S3'], 9 + MANY), 'S2 and S3 do not go on without S1'),
    ],
  };
}

/** What S1 learnt from the refusal is on its disk, too. */
const refusedInALaterTerm: Scenario = {
  ...threeServers,
  name: 'S3 refuses a snapshot in a later term, and the leader crashes',
  script: [
    ...withoutS3(),
    note('S3 begins term 3, and nobody hears it; then the snapshot of S1 reaches it'),
    { do: 'timeout', node: 'S3', timer: 'election' },
    wait(60),
    connect(['S1', 'S3']),
    until(
      [{ node: 'S1', field: 'currentTerm', is: 3 }],
      'S1 does not adopt the later term in an answer',
      raftRules.terms,
    ),
    {
      do: 'expect',
      all: [{ node: 'S1', field: 'role', is: 'follower' }],
      otherwise: 'S1 has adopted term 3 and still leads, though it has not won that term',
      rule: raftRules.terms,
    },
    ...keepsTermOfAnswer('S1', 3),
  ],
};

const refusalThenLeader: Scenario = {
  ...threeServers,
  name: 'S1 hears of term 3 by the answer to a snapshot, and of term 4 right after; its disk is slow',
  script: [
    ...withoutS3(),
    { do: 'timeout', node: 'S3', timer: 'election' },
    wait(60),
    { do: 'hold', from: 'S3', to: 'S1' },
    connect(['S1', 'S3']),
    wait(120),
    ...overtakenByTerm('S1', 'S2', 4),
  ],
};

const snapshotThenLeader: Scenario = {
  ...threeServers,
  name: 'S3 hears of term 2 by a snapshot, and of term 3 right after; its disk is slow',
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    ...many('S1', MANY, 8),
    hasCut('S1', 3),
    wait(20),
    { do: 'hold', from: 'S1', to: 'S3' },
    connect(['S1', 'S3']),
    wait(120),
    ...overtakenByTerm('S3', 'S2', 3),
  ],
};

test('brings back a server that has missed what was cut off', async () => {
  for (const absence of absences) await simulate({ scenario: laggard(absence), checkers: everyRule, seeds: 3 });
  await simulate({ scenario: refusedInALaterTerm, checkers: everyRule, seeds: 3 });
  for (const scenario of [refusalThenLeader, snapshotThenLeader])
    await simulate({ scenario, checkers: [...everyRule, 'ONE-VOTE'], seeds: 1 });
});

/** S2 has confirmed all entries, and knows of none that it is committed, when a snapshot of the first few reaches it. */
const snapshotOfTheFirst: Scenario = {
  ...threeServers,
  name: 'a snapshot reaches S2, which has confirmed more than it covers',
  script: [
    ...elect('S1', 2),
    allApply(servers, 2),
    note('S2 gets many entries; what it answers is held back'),
    connect(['S1', 'S2']),
    { do: 'hold', from: 'S2', to: 'S1' },
    ...many('S1', 2 * MANY, 1),
    // A heartbeat brings them all.
    wait(70),
    note('S3 gets them too, and S1 commits them. Its machine is slow: it applies a few, and takes a snapshot'),
    connect(['S1', 'S3']),
    { do: 'slow-machine', node: 'S1', byMs: 5 },
    hasCut('S1', 3),
    note('S1 has not heard from S2, so it sends the snapshot there'),
    connect(['S1', 'S2']),
    wait(120),
    note('now S1 hears what S2 had confirmed'),
    { do: 'release', order: 'oldest-first' },
    wait(60),
    note('all hear each other again'),
    connect(servers),
    allApply(servers, 2 + 2 * MANY),
  ],
};

/** Copies of the snapshot arrive when entries behind it are applied already. */
const snapshotAgain: Scenario = {
  ...threeServers,
  name: 'copies of a snapshot arrive late',
  network: { duplication: 0.6, late: 0.5 },
  script: [
    ...withoutS3(),
    connect(servers),
    allApply(servers, 2 + MANY),
    ...many('S1', 8, 25, MANY + 1),
    allApply(servers, 10 + MANY),
    wait(600),
  ],
};

/**
 * Code that waits for the write of the new term goes on with the first snapshot when a later one is installed. And code that restores only
 * after its write takes an older snapshot for a new one meanwhile.
 */
const snapshotsAtOnce = (first: 'oldest' | 'newest'): Scenario => ({
  ...threeServers,
  name: `the leader of term 2 hears of term 3 by several snapshots in the same moment${first === 'newest' ? ', the newest first' : ''}`,
  script: [
    ...elect('S3', 2),
    allApply(servers, 2),
    connect(['S1', 'S2']),
    ...elect('S1', 3),
    ...many('S1', MANY, 8),
    hasCut('S1', 3),
    wait(20),
    note('nobody hears S3, and the snapshots that S1 sends to it are held back'),
    { do: 'hold', from: 'S1', to: 'S3' },
    {
      do: 'cut',
      links: [
        ['S3', 'S1'],
        ['S3', 'S2'],
      ],
    },
    ...many('S1', MANY, 8, MANY + 1),
    wait(60),
    note(`they arrive, the ${first} first`),
    connect(servers),
    { do: 'release', order: `${first}-first` },
    wait(60),
    allApply(servers, 3 + 2 * MANY),
  ],
});

/** Code that waits for the write of its own snapshot goes on with it when a later one is installed. */
const overtakenSnapshot: Scenario = {
  ...threeServers,
  name: 'the leader’s snapshot reaches S3 while S3 is writing an earlier one of its own',
  script: [
    ...elect('S1', 2),
    allApply(servers, 2),
    note('S3 hears that many entries are committed, but its machine is stuck at the first of them'),
    { do: 'slow-machine', node: 'S3', byMs: 1500 },
    ...many('S1', MANY, 8),
    until([{ node: 'S3', field: 'commitIndex', is: 2 + MANY }], 'S3 does not hear what is committed'),
    note('S1 and S2 go on without S3; the snapshot that S1 sends to it is held back'),
    connect(['S1', 'S2']),
    ...many('S1', MANY + 4, 8, MANY + 1),
    hasCut('S1', 3 + MANY),
    wait(20),
    { do: 'hold', from: 'S1', to: 'S3' },
    connect(servers),
    wait(120),
    note('the machine of S3 catches up, and its disk is slow'),
    { do: 'slow-disk', node: 'S3', byMs: 100 },
    { do: 'slow-machine', node: 'S3', byMs: 0 },
    until([{ node: 'S3', field: 'lastApplied', is: 2 + MANY }], 'S3 does not apply what is committed'),
    wait(20),
    { do: 'release', order: 'oldest-first' },
    wait(300),
    { do: 'slow-disk', node: 'S3', byMs: 0 },
    allApply(servers, 6 + 2 * MANY),
    note('S3 has to take snapshots of its own again'),
    ...many('S1', MANY, 8, 2 * MANY + 5),
    allApply(servers, 6 + 3 * MANY),
    wait(150),
    isBounded,
  ],
};

test('keeps what was confirmed when a snapshot comes late', async () => {
  await simulate({ scenario: snapshotOfTheFirst, checkers: everyRule, seeds: 5 });
  await simulate({ scenario: snapshotAgain, checkers: everyRule, seeds: 10 });
  await simulateAll({
    scenarios: [snapshotsAtOnce('oldest'), snapshotsAtOnce('newest')],
    checkers: [...everyRule, 'ES'],
    seeds: 2,
  });
  await simulate({ scenario: overtakenSnapshot, checkers: [...everyRule, 'CUT-MONO'], seeds: 2 });
});

/** Each goes for a new term; in the end one leads that has the longest log. */
const whoeverCan: readonly ScriptStep[] = ['S3', 'S2', 'S1'].flatMap((node): ScriptStep[] => [
  { do: 'timeout', node, timer: 'election' },
  wait(60),
]);

/** The leader crashes somewhere on its way through many commands, so that some crash falls between any two of its writes. */
function crashWhileCompacting(afterEffects: number): Scenario {
  return {
    ...threeServers,
    name: `S1 crashes ${afterEffects} effects after the last of many commands`,
    script: [
      ...elect('S1', 2),
      ...many('S1', MANY, 8),
      { do: 'crash', node: 'S1', afterEffects },
      ...many('S1', 4, 8, MANY + 1),
      wait(200),
      { do: 'crash', node: 'S1' },
      { do: 'restart', node: 'S1' },
      ...whoeverCan,
    ],
    settleWithinMs: 3000,
  };
}

/** The same at a follower to which a snapshot is on its way. */
function crashWhileInstalling(afterEffects: number): Scenario {
  return {
    ...threeServers,
    name: `S3 crashes ${afterEffects} effects after it is reached again`,
    script: [
      ...withoutS3(),
      wait(60),
      { do: 'crash', node: 'S3', afterEffects },
      connect(servers),
      wait(300),
      { do: 'crash', node: 'S3' },
      { do: 'restart', node: 'S3' },
      allApply(servers, 2 + MANY),
      ask('S1', put('last')),
      allApply(servers, 3 + MANY),
    ],
  };
}

test('has the snapshot on disk before the log is cut', async () => {
  for (const afterEffects of [0, 1, 2, 3, 4, 5, 7, 9])
    await simulate({ scenario: crashWhileCompacting(afterEffects), checkers: everyRule, seeds: 2 });
  for (const afterEffects of [0, 1, 2, 3, 4, 5])
    await simulate({ scenario: crashWhileInstalling(afterEffects), checkers: everyRule, seeds: 2 });
});

/** While a write takes long, the machine goes on; afterwards everybody has to live on from disk. */
const slowWrites: Scenario = {
  ...threeServers,
  name: 'slow disks while commands stream in, then all servers restart',
  machine: { workMsMin: 1, workMsMax: 4 },
  script: [
    ...elect('S1', 2),
    ...many('S1', 4, 10),
    ...servers.map((node): ScriptStep => ({ do: 'slow-disk', node, byMs: 25 })),
    ...many('S1', 30, 9, 5),
    ...restartAll,
    ...servers.map((node): ScriptStep => ({ do: 'slow-disk', node, byMs: 0 })),
    wait(5),
    ...whoeverCan,
    wait(300),
  ],
  settleWithinMs: 3000,
};

/** A leader commits many entries at once, and its machine is far behind. */
const slowMachine: Scenario = {
  ...threeServers,
  name: 'machines lag behind what is committed, and all servers restart in the middle',
  machine: { workMsMin: 10, workMsMax: 15 },
  script: [...elect('S1', 2), ...many('S1', 30, 1), wait(320), ...restartAll, ...elect('S2', 3), allApply(servers, 33)],
};

test('labels a snapshot with what is in it, while entries are applied', async () => {
  await simulate({ scenario: slowWrites, checkers: everyRule, seeds: 6 });
  await simulate({ scenario: slowMachine, checkers: everyRule, seeds: 3 });
});

const asClient = (seq: number): object => ({
  command: { op: 'cas', key: 'k', expected: seq - 1, value: seq, clientId: 'c1', seq },
});
const start: object = { command: { op: 'put', key: 'k', value: 0, clientId: 'c1', seq: 0 } };

/** A client sends its last request again, to a server that knows of it from a snapshot alone. */
const retryAcrossSnapshot: Scenario = {
  ...threeServers,
  name: 'a client repeats its last request at S3, which has got everything by a snapshot',
  script: [
    ...elect('S1', 2),
    s3HasTwoEntries,
    connect(['S1', 'S2']),
    ask('S1', start),
    ...Array.from({ length: MANY }, (_, i) => [wait(8), ask('S1', asClient(i + 1))]).flat(),
    hasCut('S1', 3),
    connect(servers),
    allApply(servers, 3 + MANY),
    { do: 'crash', node: 'S1' },
    ...elect('S3', 3),
    note('the client has not heard of its last two requests, and repeats them'),
    ask('S3', asClient(MANY)),
    wait(30),
    ask('S3', asClient(MANY - 1)),
    wait(30),
    ask('S3', asClient(MANY + 1)),
    wait(300),
    note('everybody who is left restarts, and it repeats the last one'),
    { do: 'crash', node: 'S3' },
    { do: 'crash', node: 'S2' },
    { do: 'restart', node: 'S2' },
    { do: 'restart', node: 'S3' },
    ...elect('S2', 4),
    ask('S2', asClient(MANY + 1)),
    wait(300),
  ],
};

/** Three clients take turns; every fourth request is a retry of that client's last one. */
function requestOfClient(count: number): object {
  const turn = count % 4 === 0 ? count - 3 : count;
  const seq = Math.floor(turn / 3) + 1;
  const who = { clientId: `c${turn % 3}`, seq };
  const key = `k${seq % 4}`;
  return {
    command:
      seq % 3 === 0
        ? { op: 'cas', key, expected: seq - 4, value: seq, ...who }
        : { op: 'put', key, value: seq, ...who },
  };
}

const roughWeather: Scenario = {
  name: 'five servers; messages lost, doubled and late; crashes, partitions, slow disks and machines',
  servers: 5,
  network: { loss: 0.05, duplication: 0.1, late: 0.05 },
  machine: { workMsMin: 0, workMsMax: 3 },
  faults: {
    kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk', 'slow-machine'],
    episodes: 6,
    forMs: 2500,
  },
  workload: { everyMs: 40, command: requestOfClient },
  settleWithinMs: 10_000,
  mustAnswer: true,
};

test('executes no request again that a snapshot has seen', async () => {
  await simulate({ scenario: retryAcrossSnapshot, checkers: [...everyRule, 'ANSWER'], seeds: 5 });
  await simulate({ scenario: roughWeather, checkers: [...everyRule, 'ANSWER'], seeds: 12 });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'MATCH-MONO', 'ONE-VOTE', ...everyRule],
    seeds: 10,
  });
});
