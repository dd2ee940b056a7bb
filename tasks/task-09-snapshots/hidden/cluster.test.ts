import {
  allHoldEntry1,
  connect,
  crash,
  expect,
  idleRuns,
  inOrder,
  note,
  outlastingRuns,
  overtakenByTerm,
  put,
  raftRules,
  release,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  test,
  timeout,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { Index } from '#tasks/task-09-snapshots';
import { space } from './fuzz.ts';
import { crashesWithLongerLog } from './interrupted-install.ts';
import { interruptedInstalls, sizes } from './sizes.ts';

const { until, elect, keepsTermOfAnswer } = stepsWithin(5000);

/**
 * The maximum number of applied entries in a log. `MANY_COMMANDS` is higher, so that many commands force a snapshot.
 */
const RETAINED_MAX = 20;
const MANY_COMMANDS = 24;

const allCheckers = [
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

/** Sends `count` puts to `node`, one every `everyMs`. */
function sendPuts(node: string, count: number, everyMs: number, first = 1): readonly ScriptStep[] {
  return Array.from({ length: count }, (_, i) => [ask(node, put(`k${first + i}`)), wait(everyMs)]).flat();
}

const hasApplied = (nodes: readonly string[], index: Index) =>
  nodes.map((node) => ({ node, field: 'lastApplied', is: index }));

const untilApplied = (nodes: readonly string[], index: Index): ScriptStep =>
  until(hasApplied(nodes, index), `${nodes.join(', ')} must apply exactly the entries up to ${index}`);

const expectBoundedLogs: ScriptStep = expect(
  servers.map((node) => ({ node, field: 'log.length', atMost: RETAINED_MAX })),
  `a server must keep at most ${RETAINED_MAX} applied entries in its log`,
  raftRules.compaction,
);

const untilCompacted = (node: string, index: Index): ScriptStep => ({
  ...(until(
    [{ node, field: 'lastDiscardedIndex', atLeast: index }],
    `${node} must apply the commands and compact its log, so that at most ${RETAINED_MAX} applied entries remain`,
  ) as Extract<ScriptStep, { do: 'until' }>),
  rule: raftRules.compaction,
});

/** Checks matchIndex instead of the log length, because a server may discard any entry that it has applied. */
const s3HasTwoEntries = until(
  [{ node: 'S1', field: 'matchIndex.S3', is: 2 }],
  'S1 must replicate entry 2 to S3, and raise matchIndex[S3] to 2',
);

const restartAll: readonly ScriptStep[] = [
  ...servers.map((node): ScriptStep => crash(node)),
  ...servers.map((node): ScriptStep => restart(node)),
];

const restartAfterManyCommands: Scenario = {
  ...threeServers,
  name: 'forty commands, then all servers restart',
  script: [
    ...elect('S1', 2),
    ...sendPuts('S1', 40, 8),
    untilApplied(servers, 42),
    wait(150),
    expectBoundedLogs,
    note('all servers lose their memory'),
    ...restartAll,
    ...elect('S2', 3),
    untilApplied(servers, 43),
    ...sendPuts('S2', MANY_COMMANDS, 8, 41),
    untilApplied(servers, 43 + MANY_COMMANDS),
    wait(150),
    expectBoundedLogs,
  ],
};

test('keeps the log short and restarts from its snapshot', () =>
  simulate({ scenario: restartAfterManyCommands, checkers: allCheckers, seeds: 1 }));

type Absence = readonly [name: string, leaves: readonly ScriptStep[], returns: readonly ScriptStep[]];

const absences: readonly Absence[] = [
  ['is partitioned from the others', [connect(['S1', 'S2'])], [connect(servers)]],
  ['is paused', [{ do: 'pause', node: 'S3' }], [{ do: 'resume', node: 'S3' }]],
  ['is down', [crash('S3')], [restart('S3')]],
];

/** S3 falls so far behind that it needs a snapshot. */
const leaveS3Behind = (disconnect: readonly ScriptStep[] = [connect(['S1', 'S2'])]): readonly ScriptStep[] => [
  ...elect('S1', 2),
  s3HasTwoEntries,
  ...disconnect,
  ...sendPuts('S1', MANY_COMMANDS, 8),
  untilCompacted('S1', 3),
];

/** S3 catches up from a snapshot and then continues with AppendEntries. */
function laggingFollower([name, disconnect, reconnect]: Absence): Scenario {
  return {
    ...threeServers,
    name: `S3 ${name} for a while`,
    situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
    network: { duplication: 0.2, late: 0.1 },
    script: [
      ...leaveS3Behind(disconnect),
      note('S3 comes back, and its machine is slow'),
      { do: 'slow-machine', node: 'S3', byMs: 15 },
      ...reconnect,
      untilApplied(servers, 2 + MANY_COMMANDS),
      note('from here on AppendEntries will do'),
      ...sendPuts('S1', 6, 20, MANY_COMMANDS + 1),
      untilApplied(servers, 8 + MANY_COMMANDS),
      note('S1 is gone; S3 leads, with the log that it has received'),
      crash('S1'),
      ...elect('S3', 3),
      until(hasApplied(['S2', 'S3'], 9 + MANY_COMMANDS), "S2 and S3 must commit and apply S3's no-op without S1"),
    ],
  };
}

/** S1 must persist the higher term that it learns from the rejection. */
const rejectedInHigherTerm: Scenario = {
  ...threeServers,
  name: 'S3 needs a snapshot but has a higher term, and then the leader crashes',
  script: [
    ...leaveS3Behind(),
    note('S3 begins term 3, and nobody hears it; then the snapshot of S1 reaches it'),
    timeout('S3', 'election'),
    wait(60),
    connect(['S1', 'S3']),
    until(
      [{ node: 'S1', field: 'currentTerm', is: 3 }],
      "S1 must send S3 a snapshot, and adopt the higher term from S3's reply",
      raftRules.terms,
    ),
    expect(
      [{ node: 'S1', field: 'role', is: 'follower' }],
      'S1 must become a follower when it adopts term 3',
      raftRules.terms,
    ),
    ...keepsTermOfAnswer('S1', 3),
  ],
};

const rejectionThenNewLeader: Scenario = {
  ...threeServers,
  name: 'S1 has a slow disk; it sees term 3 in an InstallSnapshot reply, and term 4 right afterwards',
  situations: [
    inOrder(
      'term 4 arrived while S1 wrote term 3',
      { node: 'S1', event: { kind: 'reply', from: 'S3', request: { type: 'InstallSnapshot' } } },
      { node: 'S1', event: { message: { term: 4 } }, isWriting: true },
    ),
  ],
  script: [
    ...leaveS3Behind(),
    timeout('S3', 'election'),
    wait(60),
    { do: 'hold', from: 'S3', to: 'S1' },
    connect(['S1', 'S3']),
    wait(120),
    ...overtakenByTerm('S1', 'S2', 4),
  ],
};

const snapshotThenNewLeader: Scenario = {
  ...threeServers,
  name: 'S3 has a slow disk; it sees term 2 in an InstallSnapshot, and term 3 right afterwards',
  situations: [
    inOrder(
      'term 3 arrived during the write for the snapshot',
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
      { node: 'S3', event: { message: { term: 3 } }, isWriting: true },
    ),
  ],
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    ...sendPuts('S1', MANY_COMMANDS, 8),
    untilCompacted('S1', 3),
    wait(20),
    { do: 'hold', from: 'S1', to: 'S3' },
    connect(['S1', 'S3']),
    wait(120),
    ...overtakenByTerm('S3', 'S2', 3),
  ],
};

test('uses a snapshot to update a follower that is far behind', async () => {
  for (const absence of absences)
    await simulate({ scenario: laggingFollower(absence), checkers: allCheckers, seeds: 2 });
  await simulate({ scenario: rejectedInHigherTerm, checkers: allCheckers, seeds: 1 });
  for (const scenario of [rejectionThenNewLeader, snapshotThenNewLeader])
    await simulate({ scenario, checkers: [...allCheckers, 'ONE-VOTE'], seeds: 1 });
  await simulateAll(idleRuns(space));
  await simulateAll(sizedRuns(sizes));
});

/**
 * S2 has acknowledged many entries, but doesn't know that they are committed. It then receives a snapshot that covers
 * only some of them, and must keep the rest.
 */
const snapshotOfPrefix: Scenario = {
  ...threeServers,
  name: 'a snapshot reaches S2, which has already acknowledged later entries',
  situations: [
    inOrder(
      'S2 got a snapshot after its replies had been held back',
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S2', event: { message: { type: 'InstallSnapshot' } } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    untilApplied(servers, 2),
    note('S2 gets many entries; what it answers is held back'),
    connect(['S1', 'S2']),
    { do: 'hold', from: 'S2', to: 'S1' },
    ...sendPuts('S1', 2 * MANY_COMMANDS, 1),
    // Long enough for a heartbeat to deliver all entries.
    wait(70),
    note('S3 gets them too, and S1 commits them. Its machine is slow: it applies a few, and takes a snapshot'),
    connect(['S1', 'S3']),
    { do: 'slow-machine', node: 'S1', byMs: 5 },
    untilCompacted('S1', 3),
    note('S1 has not heard from S2, so it sends the snapshot there'),
    connect(['S1', 'S2']),
    wait(120),
    note('now S1 hears what S2 had confirmed'),
    release,
    wait(60),
    note('all hear each other again'),
    connect(servers),
    untilApplied(servers, 2 + 2 * MANY_COMMANDS),
  ],
};

/** Duplicates of the snapshot arrive after later entries have been applied. */
const duplicateSnapshots: Scenario = {
  ...threeServers,
  name: 'duplicates of a snapshot arrive late',
  situations: [
    inOrder(
      'S3 got a snapshot after it had applied later entries',
      { node: 'S3', after: { lastApplied: 3 + MANY_COMMANDS } },
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
    ),
  ],
  network: { duplication: 0.6, late: 0.5 },
  script: [
    ...leaveS3Behind(),
    connect(servers),
    untilApplied(servers, 2 + MANY_COMMANDS),
    ...sendPuts('S1', 8, 25, MANY_COMMANDS + 1),
    untilApplied(servers, 10 + MANY_COMMANDS),
    wait(600),
  ],
};

/**
 * Catches two races. In the first, the code awaits the write of the new term and then installs a snapshot that is no
 * longer the newest. In the second, it restores a snapshot only after the write, so an older snapshot looks new during
 * that write.
 */
const simultaneousSnapshots = (first: 'oldest' | 'newest'): Scenario => ({
  ...threeServers,
  name:
    'the leader of term 2 receives several snapshots from term 3 at the same ' +
    `time${first === 'newest' ? ', the newest first' : ''}`,
  situations: [
    inOrder(
      'a second snapshot arrived during the write for the first',
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } }, isWriting: true },
    ),
  ],
  script: [
    ...elect('S3', 2),
    untilApplied(servers, 2),
    connect(['S1', 'S2']),
    ...elect('S1', 3),
    ...sendPuts('S1', MANY_COMMANDS, 8),
    untilCompacted('S1', 3),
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
    ...sendPuts('S1', MANY_COMMANDS, 8, MANY_COMMANDS + 1),
    wait(60),
    note(`they arrive, the ${first} first`),
    connect(servers),
    { do: 'release', order: `${first}-first` },
    wait(60),
    untilApplied(servers, 3 + 2 * MANY_COMMANDS),
  ],
});

/**
 * Catches code that awaits the write of its own snapshot, and then uses that snapshot although a newer one was
 * installed during the write.
 */
const supersededSnapshot: Scenario = {
  ...threeServers,
  name: "the leader's snapshot reaches S3 while S3 is writing its own, older snapshot",
  situations: [
    inOrder("the snapshot arrived during S3's write", {
      node: 'S3',
      event: { message: { type: 'InstallSnapshot' } },
      isWriting: true,
    }),
  ],
  script: [
    ...elect('S1', 2),
    untilApplied(servers, 2),
    note('S3 hears that many entries are committed, but its machine is stuck at the first of them'),
    { do: 'slow-machine', node: 'S3', byMs: 1500 },
    ...sendPuts('S1', MANY_COMMANDS, 8),
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 + MANY_COMMANDS }],
      'S3 must learn which entries are committed, even while its state machine is busy',
    ),
    note('S1 and S2 go on without S3; the snapshot that S1 sends to it is held back'),
    connect(['S1', 'S2']),
    ...sendPuts('S1', MANY_COMMANDS + 4, 8, MANY_COMMANDS + 1),
    untilCompacted('S1', 3 + MANY_COMMANDS),
    wait(20),
    { do: 'hold', from: 'S1', to: 'S3' },
    connect(servers),
    wait(120),
    note('the machine of S3 catches up, and its disk is slow'),
    slowDisk('S3', 100),
    { do: 'slow-machine', node: 'S3', byMs: 0 },
    until(
      [{ node: 'S3', field: 'lastApplied', is: 2 + MANY_COMMANDS }],
      'S3 must apply the committed entries once its state machine is fast again',
    ),
    wait(20),
    release,
    wait(300),
    slowDisk('S3', 0),
    untilApplied(servers, 6 + 2 * MANY_COMMANDS),
    note('S3 has to take snapshots of its own again'),
    ...sendPuts('S1', MANY_COMMANDS, 8, 2 * MANY_COMMANDS + 5),
    untilApplied(servers, 6 + 3 * MANY_COMMANDS),
    wait(150),
    expectBoundedLogs,
  ],
};

test('keeps acknowledged entries when a snapshot arrives late', async () => {
  await simulate({ scenario: snapshotOfPrefix, checkers: allCheckers, seeds: 2 });
  await simulate({ scenario: duplicateSnapshots, checkers: allCheckers, seeds: 4 });
  await simulateAll({
    scenarios: [simultaneousSnapshots('oldest'), simultaneousSnapshots('newest')],
    checkers: [...allCheckers, 'ES'],
    seeds: 2,
  });
  await simulate({ scenario: supersededSnapshot, checkers: [...allCheckers, 'CUT-MONO'], seeds: 1 });
});

/** Each server starts an election in turn, so that a server with the longest log ends up as leader. */
const campaignInTurn: readonly ScriptStep[] = ['S3', 'S2', 'S1'].flatMap((node): ScriptStep[] => [
  timeout(node, 'election'),
  wait(60),
]);

/** The leader crashes while processing commands. Varying `afterEffects` places the crash between different writes. */
function crashWhileCompacting(afterEffects: number): Scenario {
  return {
    ...threeServers,
    name: `S1 crashes ${afterEffects} effects after the last of many commands`,
    script: [
      ...elect('S1', 2),
      ...sendPuts('S1', MANY_COMMANDS, 8),
      { do: 'crash', node: 'S1', afterEffects },
      ...sendPuts('S1', 4, 8, MANY_COMMANDS + 1),
      wait(200),
      crash('S1'),
      restart('S1'),
      ...campaignInTurn,
    ],
    settleWithinMs: 3000,
  };
}

/** A follower crashes while receiving a snapshot, after emitting `afterEffects` more effects. */
function crashWhileInstalling(afterEffects: number): Scenario {
  return {
    ...threeServers,
    name: `S3 reconnects after a partition and crashes ${afterEffects} effects later`,
    script: [
      ...leaveS3Behind(),
      wait(60),
      { do: 'crash', node: 'S3', afterEffects },
      connect(servers),
      wait(300),
      crash('S3'),
      restart('S3'),
      untilApplied(servers, 2 + MANY_COMMANDS),
      ask('S1', put('last')),
      untilApplied(servers, 3 + MANY_COMMANDS),
    ],
  };
}

test('never persists a compacted log without its snapshot', async () => {
  for (const afterEffects of [0, 1, 2, 3, 4, 5, 7, 9])
    await simulate({ scenario: crashWhileCompacting(afterEffects), checkers: allCheckers, seeds: 1 });
  for (const afterEffects of [0, 1, 2, 3, 4, 5])
    await simulate({ scenario: crashWhileInstalling(afterEffects), checkers: allCheckers, seeds: 1 });
  await simulateAll(sizedRuns(interruptedInstalls));
  // LM would fail at the restart itself, before a solution has had time to repair its log.
  await simulateAll({ scenarios: crashesWithLongerLog, checkers: allCheckers.filter((id) => id !== 'LM'), seeds: 1 });
});

/** State machines keep applying during slow writes. Then every server must recover from its disk. */
const slowWrites: Scenario = {
  ...threeServers,
  name: 'slow disks while commands stream in, then all servers restart',
  situations: [inOrder('a server crashed during a write', { kind: 'crash', isWriting: true })],
  machine: { workMsMin: 1, workMsMax: 4 },
  script: [
    ...elect('S1', 2),
    ...sendPuts('S1', 4, 10),
    ...servers.map((node): ScriptStep => slowDisk(node, 25)),
    ...sendPuts('S1', 30, 9, 5),
    ...restartAll,
    ...servers.map((node): ScriptStep => slowDisk(node, 0)),
    wait(5),
    ...campaignInTurn,
    wait(300),
  ],
  settleWithinMs: 3000,
};

/** The leader commits many entries at once, and its state machine lags far behind commitIndex. */
const slowMachine: Scenario = {
  ...threeServers,
  name: 'the state machines lag behind commitIndex, and all servers restart before they catch up',
  machine: { workMsMin: 10, workMsMax: 15 },
  script: [
    ...elect('S1', 2),
    ...sendPuts('S1', 30, 1),
    wait(320),
    ...restartAll,
    ...elect('S2', 3),
    untilApplied(servers, 33),
  ],
};

test('takes consistent snapshots while entries are being applied', async () => {
  await simulate({ scenario: slowWrites, checkers: allCheckers, seeds: 3 });
  await simulate({ scenario: slowMachine, checkers: allCheckers, seeds: 3 });
});

const clientCas = (seq: number): object => ({
  command: { op: 'cas', key: 'k', expected: seq - 1, value: seq, clientId: 'c1', seq },
});
const initialPut: object = { command: { op: 'put', key: 'k', value: 0, clientId: 'c1', seq: 0 } };

/** A client retries its last request at a server that knows about that request only from a snapshot. */
const retryAcrossSnapshot: Scenario = {
  ...threeServers,
  name: 'S3 catches up from a snapshot, and then a client retries its last request there',
  situations: [
    inOrder(
      'S3 got a snapshot before the retry',
      { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
      { node: 'S3', event: { kind: 'client' } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    s3HasTwoEntries,
    connect(['S1', 'S2']),
    ask('S1', initialPut),
    ...Array.from({ length: MANY_COMMANDS }, (_, i) => [wait(8), ask('S1', clientCas(i + 1))]).flat(),
    untilCompacted('S1', 3),
    connect(servers),
    untilApplied(servers, 3 + MANY_COMMANDS),
    crash('S1'),
    ...elect('S3', 3),
    note('the client has not heard of its last two requests, and repeats them'),
    ask('S3', clientCas(MANY_COMMANDS)),
    wait(30),
    ask('S3', clientCas(MANY_COMMANDS - 1)),
    wait(30),
    ask('S3', clientCas(MANY_COMMANDS + 1)),
    wait(300),
    note('everybody who is left restarts, and it repeats the last one'),
    crash('S3'),
    crash('S2'),
    restart('S2'),
    restart('S3'),
    ...elect('S2', 4),
    ask('S2', clientCas(MANY_COMMANDS + 1)),
    wait(300),
  ],
};

/** Three clients take turns; every fourth request is a retry of that client's last one. */
function requestOfClient(count: number): object {
  const turn = count % 4 === 0 ? count - 3 : count;
  const seq = Math.floor(turn / 3) + 1;
  const session = { clientId: `c${turn % 3}`, seq };
  const key = `k${seq % 4}`;
  return {
    command:
      seq % 3 === 0
        ? { op: 'cas', key, expected: seq - 4, value: seq, ...session }
        : { op: 'put', key, value: seq, ...session },
  };
}

const randomFaults: Scenario = {
  name: 'five servers with lost, duplicated and late messages, crashes, partitions, slow disks and slow state machines',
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

test('does not execute a retried request again after a snapshot', async () => {
  await simulate({ scenario: retryAcrossSnapshot, checkers: [...allCheckers, 'ANSWER'], seeds: 2 });
  await simulate({ scenario: randomFaults, checkers: [...allCheckers, 'ANSWER'], seeds: 5 });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'MATCH-MONO', 'ONE-VOTE', ...allCheckers],
    seeds: 5,
  });
  await simulate(simulationOf(space, { servers: 1, faults: ['reboot'], levels: ['slow disks'] }));
  await simulateAll(outlastingRuns(space));
});
