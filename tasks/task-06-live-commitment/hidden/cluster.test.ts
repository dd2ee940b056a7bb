import {
  allHoldEntry1,
  connect,
  crash,
  idleRuns,
  inOrder,
  logOf,
  note,
  outlastingRuns,
  plainProblem,
  put,
  raftRules,
  release,
  restart,
  results,
  sample,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  table,
  test,
  wait,
  writesOvertaken,
  wrong,
  type Row,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import { otherEntryRows } from './applied-rows.ts';
import { noEarlyReply, space } from './fuzz.ts';
import { idleRows } from './idle-rows.ts';
import { sizes } from './sizes.ts';
import { stepDownRows } from './step-down-rows.ts';

const { until, elect } = stepsWithin(1500);

const safetyCheckers = ['MATCH-SOUND', 'COMMIT-MONO', 'LM', 'MAJORITY', 'LC', 'SMS', 'ANSWER'] as const;

type Until = Extract<ScriptStep, { do: 'until' }>;

const allFive = ['S1', 'S2', 'S3', 'S4', 'S5'] as const;
const threeServers = allHoldEntry1(['S1', 'S2', 'S3']);
const fiveServers = allHoldEntry1(allFive);

const ask = (node: string, key: string): ScriptStep => ({ do: 'ask', node, message: put(key) });

const committed = (node: string, index: number): Until['all'] => [{ node, field: 'commitIndex', atLeast: index }];

function expect(all: Until['all'], otherwise: string, rule: Until['rule']): ScriptStep {
  return { do: 'expect', all, otherwise, rule };
}

/** Isolates each of `servers`. The rest stay connected. */
const isolate = (...servers: readonly string[]): ScriptStep =>
  connect(
    allFive.filter((id) => !servers.includes(id)),
    ...servers.map((id) => [id]),
  );

/** Followers reconnect one at a time. The entry must commit when three servers hold it. */
const oneFollowerAtATime: Scenario = {
  ...fiveServers,
  name: 'five servers; the followers receive entry 2 one at a time',
  script: [
    ...elect('S1', 2),
    wait(30),
    note('S1 reaches nobody'),
    isolate(...allFive),
    ask('S1', 'x'),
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
};

/** In a single-server cluster, the leader's own write completes the majority. */
const oneServer: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a cluster of one server',
  script: [
    ...elect('S1', 2),
    ask('S1', 'x'),
    until(committed('S1', 2), 'S1 is the whole cluster, so it must write entry 2 to its disk and then commit it'),
  ],
};

/** In a cluster of four, a majority needs three copies. */
const fourServers: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3', 'S4']),
  name: 'four servers; at first only two of them have entry 2',
  script: [
    ...elect('S1', 2),
    wait(30),
    connect(['S1', 'S4']),
    ask('S1', 'x'),
    wait(200),
    expect(
      [{ node: 'S1', field: 'commitIndex', is: 0 }],
      'S1 must commit nothing while it can reach only S4: two of four servers are not a majority',
      raftRules.commitment,
    ),
    connect(['S1', 'S2', 'S3', 'S4']),
    until(committed('S1', 2), 'S1 must commit entry 2 once it can reach every server'),
  ],
};

/**
 * The reply that completes the majority is the last one that S1 receives. A fixed link delay ensures that no heartbeat
 * is in flight then. The script also accepts leaders that send entries only with heartbeats.
 */
const majorityOnLastReply: Scenario = {
  ...fiveServers,
  name: 'S2 and S3 confirm entry 2, and then S1 is isolated',
  network: { delayMsMin: 1, delayMsMax: 1 },
  script: [
    ...elect('S1', 2),
    wait(60),
    isolate('S4', 'S5'),
    ask('S1', 'x'),
    until(
      ['S2', 'S3'].map((peer) => ({ node: 'S1', field: `matchIndex.${peer}`, is: 2 })),
      'S1 must replicate entry 2 to S2 and S3, and raise their matchIndex to 2',
    ),
    wait(5),
    isolate(...allFive),
    wait(100),
    expect(
      committed('S1', 2),
      'S1 must commit entry 2 without further replies, once it is on the disks of S1, S2 and S3',
      raftRules.commitLatency,
    ),
    expect(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

/** The reply that completes the majority acknowledges less than the leader's whole log. */
const majorityOnPartialReply: Scenario = {
  ...threeServers,
  name: 'S3 is down; S2 confirms entry 2 after S1 has appended entry 3, and then sends no more replies',
  situations: [
    inOrder('S1 committed entry 2 with entry 3 in its log', {
      node: 'S1',
      after: { commitIndex: 2 },
      before: { commitIndex: 0, log: { length: 3 } },
    }),
  ],
  network: { delayMsMin: 1, delayMsMax: 1 },
  script: [
    crash('S3'),
    ...elect('S1', 2),
    wait(60),
    slowDisk('S2', 8),
    ask('S1', 'x'),
    until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2'),
    { do: 'cut', links: [['S1', 'S2']] },
    ask('S1', 'y'),
    wait(100),
    expect(
      committed('S1', 2),
      'S1 must commit entry 2 without further replies, once it is on the disks of S1 and S2',
      raftRules.commitLatency,
    ),
  ],
};

/** The only live follower rejects the first AppendEntries. */
const followerBehind: Scenario = {
  ...threeServers,
  name: 'S3 is down, and S2 lacks entry 1',
  start: { ...threeServers.start, S2: { currentTerm: 1 } },
  script: [
    crash('S3'),
    ...elect('S1', 2),
    ask('S1', 'x'),
    until(
      committed('S1', 2),
      'S1 must replicate the missing entries to S2, and then commit entry 2',
      raftRules.replication,
    ),
  ],
};

const twoServers: Scenario = {
  ...allHoldEntry1(['S1', 'S2']),
  name: 'two servers; at first only S1 has entry 2',
  script: [
    ...elect('S1', 2),
    wait(30),
    slowDisk('S2', 20),
    ask('S1', 'x'),
    until(committed('S1', 2), 'S1 must commit entry 2 once both servers have it'),
  ],
};

/** If the leader sends before it writes, no reply follows that write, so only the write can trigger the commit. */
const majorityOnOwnWrite: Scenario = {
  ...threeServers,
  name: "S3 is down, and S1's disk is slow; S2 confirms entry 2, and then S1 is isolated",
  network: { delayMsMin: 1, delayMsMax: 1 },
  script: [
    crash('S3'),
    ...elect('S1', 2),
    wait(60),
    slowDisk('S1', 80),
    ask('S1', 'x'),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 2 }],
      'S1 must replicate entry 2 to S2, and raise matchIndex[S2] to 2',
    ),
    wait(5),
    connect(['S1'], ['S2']),
    until(
      committed('S1', 2),
      'S1 must commit entry 2 without further replies, once it is on the disks of S1 and S2',
      raftRules.commitLatency,
    ),
    until(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

const oneServerApplies: Scenario = {
  ...oneServer,
  name: 'a cluster of one server commits and applies a command',
  script: [
    ...(oneServer.script ?? []),
    until(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

test('commits an entry when a majority has stored it, and not before', async () => {
  for (const scenario of [
    oneServer,
    oneFollowerAtATime,
    majorityOnLastReply,
    fourServers,
    followerBehind,
    majorityOnPartialReply,
  ])
    await simulate({ scenario, checkers: safetyCheckers, seeds: 3 });
  await simulate({ scenario: twoServers, checkers: safetyCheckers, seeds: 1 });
  const hasStep4 = await isOnSteppedDownWritten();
  await table({ rule: raftRules.commitment, rows: [hasStep4 ? writesAsFollower : writesAsFollowerBeforeStep4] });
  await simulateAll({ scenarios: [majorityOnOwnWrite, oneServerApplies], checkers: safetyCheckers, seeds: 1 });
  await table({ rule: raftRules.terms, rows: stepDownRows(hasStep4 ? 'onSteppedDown' : 'onDurable') });
  await table({ rule: raftRules.commitment, rows: idleRows });
});

/**
 * Allows one heartbeat interval before the leader sends the entry, plus time for a reply that is already in flight. A
 * message takes at most 10 ms, and a write at most 2 ms.
 */
const COMMIT_DEADLINE_MS = 120;

const commitsInTime = (index: number, otherwise: string): ScriptStep => ({
  do: 'until',
  all: committed('S1', index),
  withinMs: COMMIT_DEADLINE_MS,
  otherwise,
  rule: raftRules.commitLatency,
});

/**
 * Builds a scenario that runs the `impair` steps on a healthy cluster. Three commands must then each commit within the
 * deadline.
 */
function impairedCluster(name: string, impair: readonly ScriptStep[]): Scenario {
  const deadline = `S1 must commit the entry within ${COMMIT_DEADLINE_MS} ms while it can reach a majority`;
  return {
    ...fiveServers,
    name,
    script: [
      ...elect('S1', 2),
      wait(30),
      ask('S1', 'w'),
      until(committed('S1', 2), 'S1 must commit entry 2 while it can reach every server'),
      wait(40),
      ...impair,
      ask('S1', 'x'),
      commitsInTime(3, `entry 3: ${deadline}`),
      wait(90),
      ask('S1', 'y'),
      commitsInTime(4, `entry 4: ${deadline}`),
      wait(800),
      ask('S1', 'z'),
      commitsInTime(5, `entry 5: ${deadline}`),
    ],
  };
}

const followerPairs = [
  ['S2', 'S3'],
  ['S4', 'S5'],
  ['S2', 'S5'],
] as const;

/** Whenever a reply arrives, a request with more entries is already in flight. */
const steadyStream: Scenario = {
  ...fiveServers,
  name: 'S4 and S5 are unreachable, and commands arrive faster than replies',
  network: { delayMsMin: 8, delayMsMax: 8 },
  script: [
    ...elect('S1', 2),
    wait(70),
    isolate('S4', 'S5'),
    ...Array.from({ length: COMMIT_DEADLINE_MS / 10 + 1 }, (_, i) => [ask('S1', `k${i}`), wait(10)]).flat(),
    expect(
      committed('S1', 2),
      `S1 must commit entry 2 within ${COMMIT_DEADLINE_MS} ms while it can reach a majority`,
      raftRules.commitLatency,
    ),
  ],
};

test('commits in one round trip while two of five servers are unreachable', async () => {
  for (const pair of followerPairs) {
    const scenario = impairedCluster(`${pair.join(' and ')} can't be reached`, [
      note(`${pair.join(' and ')} are cut off`),
      isolate(...pair),
    ]);
    await simulate({ scenario, checkers: safetyCheckers, seeds: 3 });
  }
  await simulate({ scenario: steadyStream, checkers: safetyCheckers, seeds: 1 });
});

test('commits without waiting for slow or paused followers', async () => {
  for (const pair of followerPairs.slice(0, 2)) {
    const names = pair.join(' and ');
    const paused = pair.map((node): ScriptStep => ({ do: 'pause', node }));
    const slow = pair.map((node): ScriptStep => slowDisk(node, 1000));
    await simulate({ scenario: impairedCluster(`${names} are paused`, paused), checkers: safetyCheckers, seeds: 2 });
    await simulate({
      scenario: impairedCluster(`${names} take one second for each disk write`, slow),
      checkers: safetyCheckers,
      seeds: 2,
    });
  }
});

/** Election timers are enabled, so a follower campaigns after 150 to 300 ms without a heartbeat. */
function isolatedFor2s(pair: readonly string[]): Scenario {
  const others = allFive.filter((id) => !pair.includes(id));
  return {
    ...fiveServers,
    manualTimers: [],
    name: `${pair.join(' and ')} are unreachable for two seconds, while election timers are running`,
    script: [
      ...elect('S1', 2),
      wait(30),
      isolate(...pair),
      ask('S1', 'x'),
      wait(1000),
      ask('S1', 'y'),
      wait(1000),
      expect(
        others.map((node) => ({ node, field: 'currentTerm', is: 2 })),
        "S1's heartbeats must keep the servers that it can reach in term 2",
        raftRules.heartbeats,
      ),
      expect(
        [{ node: 'S1', field: 'role', is: 'leader' }],
        'S1 must stay the leader while it can reach a majority',
        raftRules.heartbeats,
      ),
    ],
  };
}

/** Each solution chooses its own RPC timeout, so this partition lasts longer than even a long timeout. */
const longPartition: Scenario = {
  ...threeServers,
  name: 'S3 is unreachable for twelve seconds',
  script: [
    ...elect('S1', 2),
    connect(['S1', 'S2']),
    wait(12_000),
    ask('S1', 'x'),
    until(committed('S1', 2), 'S1 must commit entry 2 while it can reach a majority'),
    connect(['S1', 'S2', 'S3']),
    // Waits this long because a correct leader may have backed off exponentially throughout the partition.
    stepsWithin(30_000).until(
      committed('S3', 2),
      'S1 must bring S3 up to date once it can reach S3 again',
      raftRules.heartbeats,
    ),
  ],
};

const longLog = { currentTerm: 1, log: logOf(...Array<number>(40).fill(1)) };

/**
 * Backtracking to the end of S2's log takes longer than any election timeout, so S1 must keep sending heartbeats to S3
 * meanwhile.
 */
const longBacktrack: Scenario = {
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
};

/** Only a rejected heartbeat tells S1 that S2 is behind. */
const idleFollowerBehind: Scenario = {
  ...followerBehind,
  name: 'S3 is down, S2 lacks entry 1, and no client sends a command',
  script: [
    crash('S3'),
    ...elect('S1', 2),
    until([{ node: 'S2', field: 'log.length', atLeast: 1 }], 'S1 must replicate entry 1 to S2', raftRules.replication),
  ],
};

test('keeps sending heartbeats while some followers do not reply', async () => {
  for (const pair of followerPairs)
    await simulate({ scenario: isolatedFor2s(pair), checkers: safetyCheckers, seeds: 2 });
  await simulateAll({ scenarios: [longPartition, longBacktrack], checkers: safetyCheckers, seeds: 1 });
  await simulate({ scenario: idleFollowerBehind, checkers: safetyCheckers, seeds: 1 });
});

/**
 * Builds a scenario in which S1 accepts commands in a minority partition while S5 becomes the leader. Then the
 * partition heals.
 */
function deposedInMinority(
  name: string,
  minority: readonly string[],
  afterwards: readonly ScriptStep[] = [],
): Scenario {
  const others = allFive.filter((id) => !minority.includes(id));
  return {
    ...fiveServers,
    name,
    script: [
      ...elect('S1', 2),
      wait(30),
      connect(minority),
      ask('S1', 'x'),
      ask('S1', 'y'),
      wait(150),
      note('S5 is elected by the others, and commits other entries'),
      connect(minority, others),
      ...elect('S5', 3),
      ask('S5', 'z'),
      until(committed('S5', 2), 'S5 must commit its new entry while it can reach a majority'),
      connect(allFive),
      until(
        [{ node: 'S1', field: 'currentTerm', atLeast: 3 }],
        "S1 must adopt the new leader's term once the partition heals",
      ),
      until([{ node: 'S1', field: 'log.1.term', is: 3 }], 'S5 must replicate its entry of term 3 to S1'),
      ...afterwards,
    ],
    settleWithinMs: 3000,
    mustAnswer: true,
  };
}

/**
 * Builds a scenario in which the leader crashes after it gets a command. If the client got a successful reply, the
 * command must survive. Election timers are enabled.
 */
function crashAfterCommand(afterEffects: number): Scenario {
  return {
    ...threeServers,
    manualTimers: [],
    name: `S1 gets a command and crashes after ${afterEffects} effects (such as writes or sends)`,
    script: [
      ...elect('S1', 2),
      wait(70),
      { do: 'crash', node: 'S1', afterEffects },
      ask('S1', 'x'),
      wait(60),
      crash('S1'),
      wait(800),
      ask('S2', 'y'),
      ask('S3', 'z'),
    ],
    settleWithinMs: 3000,
    mustAnswer: true,
  };
}

test('never reports success for a command that could still be lost', async () => {
  await simulate({
    scenario: deposedInMinority('S1 gets commands while it is isolated', ['S1']),
    checkers: safetyCheckers,
    seeds: 3,
  });
  await simulate({
    scenario: deposedInMinority('S1 gets commands while it can reach only S2', ['S1', 'S2']),
    checkers: safetyCheckers,
    seeds: 3,
  });
  for (const afterEffects of [0, 1, 2, 3, 4, 6, 8])
    await simulate({ scenario: crashAfterCommand(afterEffects), checkers: safetyCheckers, seeds: 1 });
  await sample(noEarlyReply, 3);
});

/** S2's acknowledgement from term 2 reaches S1 in term 4, after S2 has lost those entries. */
const staleReplyFromTerm2: Scenario = {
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
    { do: 'hold', from: 'S2', to: 'S1' },
    ask('S1', 'x'),
    ask('S1', 'y'),
    until([{ node: 'S2', field: 'log.length', is: 3 }], 'S1 must replicate entries 2 and 3 to S2'),
    wait(15),
    note('S5 leads term 3, and brings its own entry 2 to all'),
    connect(['S3', 'S4', 'S5']),
    ...elect('S5', 3),
    ask('S5', 'z'),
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
    ask('S1', 'w'),
    wait(5),
    note('now the answers of S2 arrive'),
    release,
    wait(200),
    connect(allFive),
    until(committed('S1', 3), 'S1 must commit its entry of term 4 once it can reach every server'),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** Catches code that remembers S2's progress from term 2 and so ignores the same index in term 4. */
const sameIndexConfirmedAgain = deposedInMinority(
  'S2 confirmed entry 3 in term 2; in term 4, its reply completes the majority for a different entry 3',
  ['S1', 'S2'],
  [
    until([{ node: 'S2', field: 'log.1.term', is: 3 }], 'S5 must replicate its entry of term 3 to S2'),
    ...elect('S1', 4),
    wait(70),
    isolate('S4', 'S5'),
    slowDisk('S2', 20),
    ask('S1', 'w'),
    until(
      committed('S1', 3),
      'S1 must commit entry 3 of term 4 while it can reach a majority',
      raftRules.commitLatency,
    ),
  ],
);

const deposedWhileWriting: Scenario = {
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
    ...['u', 'v', 'w', 'x'].map((key) => ask('S1', key)),
    wait(5),
    note('S2 wins term 3 with the vote of S3'),
    ...elect('S2', 3),
    ask('S2', 'y'),
    connect(['S1', 'S2', 'S3']),
    wait(900),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** Catches code that waits to batch commands, and still acts as the leader after it has become a follower. */
const deposedRightAfterCommand: Scenario = {
  ...threeServers,
  name: 'S1 gets a command, and at the same time learns that S2 leads term 3',
  situations: [
    inOrder(
      'S1 got the command as a replaced leader',
      { node: 'S2', after: { commitIndex: 2 } },
      { node: 'S1', event: { kind: 'client' }, before: { role: 'leader' } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    wait(70),
    note('what S2 and S3 send to S1 is held back; S2 wins term 3, and commits an entry 2 with S3'),
    { do: 'hold', from: 'S2', to: 'S1' },
    { do: 'hold', from: 'S3', to: 'S1' },
    wait(70),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
      ],
    },
    ...elect('S2', 3),
    connect(['S2', 'S3']),
    ask('S2', 'y'),
    until(committed('S2', 2), 'S2 must commit entry 2 of term 3 while it can reach a majority'),
    connect(['S1', 'S2', 'S3']),
    ask('S1', 'x'),
    release,
    wait(1),
    connect(['S1', 'S3'], ['S2', 'S3']),
    wait(200),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/**
 * Catches code that commits from its old matchIndex values after it steps down. As in Fig. 8(d), S5 became the leader
 * although S2 to S4 had S1's entry 3.
 */
const writesAsFollower: Row = {
  name: 'S1 led term 4; the new leader S5 replaces its entries, and S1 finishes writing them as a follower',
  self: 'S1',
  servers: [...allFive],
  state: {
    role: 'leader',
    currentTerm: 4,
    votedFor: 'S1',
    log: logOf(1, 2, 2),
    commitIndex: 1,
    nextIndex: { S2: 4, S3: 4, S4: 4, S5: 2 },
    matchIndex: { S2: 3, S3: 3, S4: 3, S5: 0 },
  },
  calls: [
    { call: 'replicate', mayWait: true },
    {
      call: 'onSteppedDown',
      mayWait: true,
      sets: { role: 'follower', currentTerm: 5, votedFor: null, leaderId: 'S5', log: logOf(1, 3, 5) },
    },
    { call: 'onDurable', mayWait: true },
  ],
  leaves: { commitIndex: 1 },
  because:
    "S1's matchIndex still says that S2, S3 and S4 have entry 3, but that was the entry that S5 has replaced. Only the current leader, S5, can commit the new entry.",
};

const writesAsFollowerBeforeStep4: Row = {
  ...writesAsFollower,
  calls: [...writesAsFollower.calls.slice(0, 1), { ...writesAsFollower.calls[1], call: 'onDurable' }],
};

/** Step 3 calls step 4's `onSteppedDown` only if it is written. A solution may rely on it to stop committing. */
async function isOnSteppedDownWritten(): Promise<boolean> {
  const { state = {}, calls } = writesAsFollower;
  return results({ rule: raftRules.commitment, state, calls: calls.slice(0, 2) }).then(
    () => true,
    () => false,
  );
}

test('ignores old replies and stops acting as leader after it steps down', async () => {
  const checkers = [...safetyCheckers, 'LAO', 'ES'] as const;
  await table({ rule: raftRules.commitment, rows: [writesAsFollower] });
  await simulate({ scenario: staleReplyFromTerm2, checkers, seeds: 5 });
  await simulate({ scenario: deposedWhileWriting, checkers, seeds: 3 });
  await simulate({ scenario: deposedRightAfterCommand, checkers, seeds: 3 });
  await simulate({ scenario: sameIndexConfirmedAgain, checkers, seeds: 2 });
});

/** Clients wait at S1 for entries 2 and 3 when S3 replaces both entries. S1 is then re-elected. */
const indexReused: Scenario = {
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
    ask('S1', 'x'),
    ask('S1', 'y'),
    wait(60),
    connect(['S2', 'S3']),
    ...elect('S3', 3),
    ask('S3', 'z'),
    until(committed('S3', 2), 'S3 must commit entry 2 of term 3 while it can reach a majority'),
    connect(['S1', 'S2', 'S3']),
    until([{ node: 'S1', field: 'log.1.term', is: 3 }], 'S3 must replicate entry 2 of term 3 to S1'),
    ...elect('S1', 4),
    // If commands queue on a mutex, the log grows while the third command waits. That command is a read, so its result
    // differs from the results of the puts.
    ask('S1', 'v'),
    ask('S1', 'w'),
    { do: 'ask', node: 'S1', message: { command: { op: 'get', key: 'v' } } },
    until(committed('S1', 5), 'S1 must commit its entries of term 4 while it can reach every server'),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** Requests that are pending when S1 crashes need no reply. Requests that arrive after the restart must get one. */
const leaderRestarts: Scenario = {
  ...threeServers,
  manualTimers: [],
  name: 'the leader crashes while clients are waiting, and restarts',
  script: [
    ...elect('S1', 2),
    wait(70),
    ask('S1', 'x'),
    ask('S1', 'y'),
    wait(3),
    crash('S1'),
    restart('S1'),
    note('a server that misses its heartbeats starts an election; one of the three will lead'),
    wait(700),
    ask('S1', 'u'),
    ask('S2', 'v'),
    ask('S3', 'w'),
    wait(30),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

/** The new leader cannot reach S1, which learns of term 3 only from replies. */
const deposedByReply: Scenario = {
  ...threeServers,
  name: "S2 leads term 3, and S1 learns of that term only from S3's replies",
  script: [
    ...elect('S1', 2),
    wait(70),
    note("S1 and S2 don't hear each other; what S3 answers to S1 is held back"),
    connect(['S1', 'S3'], ['S2', 'S3']),
    { do: 'hold', from: 'S3', to: 'S1' },
    ...elect('S2', 3),
    ask('S1', 'x'),
    release,
    until([{ node: 'S1', field: 'currentTerm', is: 3 }], "S1 must adopt term 3 from S3's replies", raftRules.terms),
  ],
  settleWithinMs: 3000,
  mustAnswer: true,
};

const firstRequestOfC1: ScriptStep = {
  do: 'ask',
  node: 'S1',
  message: { command: { op: 'put', key: 'x', value: 1, clientId: 'c1', seq: 1 } },
};

const retryWhileWaiting: Scenario = {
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
};

const equalCommands: Row = {
  name: 'two clients send equal commands, and a third client sends another command',
  tags: ['equal-commands'],
  servers: ['S1', 'S2', 'S3'],
  state: { role: 'leader', currentTerm: 2, log: logOf(1), nextIndex: { S2: 2, S3: 2 }, matchIndex: { S2: 0, S3: 0 } },
  calls: [
    { call: 'replicate', mayWait: true },
    ...['x', 'x', 'y'].map((key) => ({ call: 'propose', with: put(key), mayWait: true as const })),
  ],
  check: (outcomes) => {
    const appended = outcomes.at(-1)?.state.log.slice(1) ?? [];
    const entriesFor = (key: string): number =>
      appended.filter(({ command }) => 'key' in command && command.key === key).length;
    // Until the last command is in the log, the earlier commands may still be queued.
    return entriesFor('y') > 0 && entriesFor('x') === 1
      ? plainProblem('it appended one entry for the two commands that put x; expected two entries', {
          ...wrong.state('log'),
          call: 3,
        })
      : undefined;
  },
  because:
    'propose must append every command. Equal commands from two clients are separate requests, so each needs its own entry.',
};

test('replies correctly to every client across leader changes and retries', async () => {
  await table({ rule: raftRules.answers, rows: otherEntryRows });
  for (const scenario of [indexReused, leaderRestarts, deposedByReply])
    await simulate({ scenario, checkers: safetyCheckers, seeds: 4 });
  await simulate({ scenario: retryWhileWaiting, checkers: safetyCheckers, seeds: 1 });
  await table({ rule: raftRules.answers, rows: [equalCommands] });
});

test('makes progress despite partitions, crashes, pauses and slow disks', async () => {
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
    seeds: 6,
  });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', ...safetyCheckers],
    seeds: 5,
  });
  await simulate(
    simulationOf(space, {
      servers: 1,
      levels: ['slow disks', 'a flood of requests', 'repeated operations of all kinds'],
    }),
  );
  await simulate(
    simulationOf(space, { servers: 2, faults: ['isolate', 'election'], levels: ['repeated operations of all kinds'] }),
  );
  await simulate(simulationOf(space, { servers: 7, levels: ['rare requests'] }));
  await simulateAll(idleRuns(space));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
