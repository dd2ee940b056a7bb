import {
  allHoldEntry1,
  connect,
  crash,
  expect,
  figure7Peers,
  figure7Start,
  idleRuns,
  inOrder,
  logOf,
  note,
  outlastingRuns,
  overtakenByTerm,
  put,
  raftRules,
  release,
  sample,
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
import type { AppendEntries } from '#tasks/task-01-log-replication';
import { leaderCalls, space } from './fuzz.ts';
import { sizes } from './sizes.ts';

const { until, elect, keepsTermOfAnswer } = stepsWithin(3000);

/** Opens these one-way links, and cuts all others. */
function openOnly(servers: readonly string[], ...links: readonly (readonly [from: string, to: string])[]): ScriptStep {
  const isOpen = (from: string, to: string): boolean => links.some((link) => link[0] === from && link[1] === to);
  const all = servers.flatMap((from) => servers.filter((to) => to !== from).map((to) => [from, to] as const));
  return { do: 'cut', links: all.filter(([from, to]) => !isOpen(from, to)) };
}
const ask = (node: string, key: string, extra: object = {}): ScriptStep => ({
  do: 'ask',
  node,
  message: { ...put(key), ...extra },
});

const entriesLostInTransit: Scenario = {
  servers: 3,
  manualTimers: ['election'],
  start: Object.fromEntries(
    ['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1, 1, 1, 1) }]),
  ),
  name: 'the messages with entries 10 to 12 are lost',
  script: [
    ...elect('S1', 2),
    until(
      ['S2', 'S3'].map((node) => ({ node: 'S1', field: `matchIndex.${node}`, is: 9 })),
      'S1 must raise matchIndex to 9 for both followers',
      raftRules.replication,
    ),
    connect(['S1']),
    ask('S1', 'x'),
    ask('S1', 'y'),
    ask('S1', 'z'),
    wait(100),
    note('S2 is back first, so a majority needs the copy on the disk of S1'),
    connect(['S1', 'S2']),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 12 }],
      'S1 must resend entries 10 to 12 once it can reach S2 again, and raise matchIndex[S2] to 12',
      raftRules.replication,
    ),
    until(
      [{ node: 'S1', field: 'commitIndex', is: 12 }],
      "S1 must commit entries 10 to 12 once they are on its own disk and on S2's",
      raftRules.replication,
    ),
    connect(['S1', 'S2', 'S3']),
    until(
      ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 12 })),
      'every server must commit entries 10 to 12 once all servers are connected again',
      raftRules.replication,
    ),
  ],
};

test('repairs followers with missing or conflicting entries', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'] as const;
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
        ask('S1', 'x', { term: 6 }),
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
    // Every tenth run of a test is repeated. With this number, that spares the slowest of the runs below.
    seeds: 4,
  });
  await simulate({ scenario: entriesLostInTransit, checkers, seeds: 1 });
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
        { do: 'hold', from: 'S2', to: 'S1' },
        ask('S1', 'x'),
        until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2', raftRules.replication),
        wait(20),
        note('S2 receives nothing more; only S1 has entry 3'),
        openOnly(['S1', 'S2', 'S3'], ['S2', 'S1']),
        ask('S1', 'y'),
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
    seeds: 5,
  }));

const rejectionBurst = (order: 'oldest-first' | 'newest-first'): Scenario => ({
  servers: 3,
  manualTimers: ['election'],
  start: { S1: { currentTerm: 1, log: logOf(1, 1, 1) }, S2: { currentTerm: 1, log: logOf(1, 1, 1) } },
  name: `S3's log is empty; all its rejections arrive at once, ${order}`,
  situations: [
    inOrder(
      'several rejections were held back',
      { what: 'held', from: 'S3', to: 'S1', message: 'AppendEntries reply' },
      { what: 'held', from: 'S3', to: 'S1', message: 'AppendEntries reply' },
    ),
  ],
  script: [
    { do: 'hold', from: 'S3', to: 'S1' },
    ...elect('S1', 2),
    note('S3 refuses one heartbeat after the other, but its answers are held back'),
    wait(500),
    note('they arrive while S3 hears nothing, so what S1 does about them shows in its next heartbeat'),
    { do: 'cut', links: [['S1', 'S3']] },
    { do: 'release', order },
    wait(10),
    connect(['S1', 'S2', 'S3']),
    until(
      [
        { node: 'S3', field: 'log.length', is: 3 },
        { node: 'S1', field: 'matchIndex.S3', is: 3 },
      ],
      'S1 must replicate its three entries to S3, and raise matchIndex[S3] to 3',
      raftRules.replication,
    ),
    ask('S1', 'x'),
    until(
      ['S1', 'S2', 'S3'].map((node) => ({ node, field: 'commitIndex', is: 4 })),
      'every server must commit entry 4',
      raftRules.replication,
    ),
  ],
});

test('handles a burst of rejections from an empty follower', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM'] as const;
  await simulate({ scenario: rejectionBurst('oldest-first'), checkers, seeds: 5 });
  await simulate({ scenario: rejectionBurst('newest-first'), checkers, seeds: 5 });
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
        { do: 'hold', from: 'S2', to: 'S1' },
        ask('S1', 'x'),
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
        ask('S3', 'y'),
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
    seeds: 5,
  }));

/** A heartbeat from S3 to S1. Both servers have entry 1. */
const heartbeatOfTerm3: AppendEntries = {
  type: 'AppendEntries',
  term: 3,
  leaderId: 'S3',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 1,
};

/** Another server becomes leader while S1 is still writing its own entry to disk. */
const deposedWhileWriting = (outcome: string, ending: readonly ScriptStep[]): Scenario => ({
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: `S1 is deposed while it writes a new entry to disk; ${outcome}`,
  situations: [
    inOrder('S1 heard of term 3 during its write', {
      node: 'S1',
      event: { from: 'S3', message: { term: 3 } },
      isWriting: true,
    }),
  ],
  script: [
    ...elect('S1', 2),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 1 }],
      'S1 must raise matchIndex[S2] to 1 while it can reach S2',
      raftRules.replication,
    ),
    wait(25),
    note("S1's disk is slow, and nobody hears of its entry 2"),
    connect(['S2', 'S3']),
    slowDisk('S1', 400),
    ask('S1', 'x'),
    note('S3 wins term 3 and commits another entry 2 with S2'),
    ...elect('S3', 3),
    ask('S3', 'y'),
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      'S3 must commit entry 2 once it can reach a majority',
      raftRules.replication,
    ),
    note('S1 hears of term 3'),
    { do: 'inject', from: 'S3', to: 'S1', message: heartbeatOfTerm3 },
    wait(10),
    note('S1 and S2 hear each other when the write is done'),
    crash('S3'),
    connect(['S1', 'S2']),
    wait(1500),
    ...ending,
  ],
});

const s2LeadsNext = deposedWhileWriting('S2 leads term 4', [...elect('S2', 4), wait(60)]);

/**
 * Checks S2's leaderId, because the logs may not show the bug. If S1 wrongly sends an AppendEntries after its write, S2
 * may reject the entries.
 */
const s2StaysFollower = deposedWhileWriting('S3 remains the leader of term 3', [
  expect(
    [{ node: 'S2', field: 'leaderId', is: 'S3' }],
    'S2 must keep S3 as its leader, because only S3 may send AppendEntries in term 3',
    raftRules.terms,
  ),
]);

/** S1 learns of a higher term from a reply, and must persist that term. */
const deposedByReply: Scenario = {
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
    until([{ node: 'S1', field: 'currentTerm', is: 3 }], 'S1 must adopt the higher term from a reply', raftRules.terms),
    expect(
      [{ node: 'S1', field: 'role', is: 'follower' }],
      'S1 must become a follower when it adopts term 3',
      raftRules.terms,
    ),
    ...keepsTermOfAnswer('S1', 3),
  ],
};

/**
 * S1 sees two higher terms in quick succession. Catches code that awaits before it adopts a reply's term, although
 * currentTerm may be higher by then.
 */
const twoHigherTerms: Scenario = {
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
    { do: 'hold', from: 'S2', to: 'S1' },
    connect(['S1', 'S2']),
    wait(120),
    ...overtakenByTerm('S1', 'S2', 4),
  ],
};

/**
 * Several successful replies arrive together. Catches code that reads matchIndex before an await and uses the stale,
 * lower value afterwards.
 */
const successBurst: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3']),
  name: 'several successful replies from S2 arrive at once, the newest first',
  situations: [
    inOrder(
      "S2's replies were held back until S1 had both entries",
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S1', event: { kind: 'reply', from: 'S2' }, before: { log: { length: 3 }, matchIndex: { S2: 1 } } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 1 }],
      'S1 must raise matchIndex[S2] to 1 while it can reach S2',
      raftRules.replication,
    ),
    { do: 'hold', from: 'S2', to: 'S1' },
    ...['x', 'y'].flatMap((key) => [ask('S1', key), wait(60)]),
    { do: 'release', order: 'newest-first' },
    wait(100),
  ],
};

const lossyNetwork = { loss: 0.1, duplication: 0.1, late: 0.1 } as const;

const threeWithPauses: Scenario = {
  name: 'three servers; lost, duplicated and delayed messages; servers pause',
  servers: 3,
  network: lossyNetwork,
  faults: { kinds: ['pause', 'pause', 'isolate'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
  settleWithinMs: 10_000,
};

const fiveWithPartitions: Scenario = {
  name: 'five servers; lost, duplicated and delayed messages; crashes, pauses and partitions',
  servers: 5,
  network: lossyNetwork,
  faults: { kinds: ['pause', 'crash', 'split', 'isolate', 'one-way', 'bridge'], episodes: 5, forMs: 2500 },
  workload: { everyMs: 80, command: (count) => put(`key ${count}`) },
  settleWithinMs: 10_000,
};

test('replicates despite message loss, duplication, delays and pauses', async () => {
  const checkers = ['MATCH-SOUND', 'LAO', 'LM', 'LC', 'SMS'] as const;
  await simulateAll({
    scenarios: [s2LeadsNext, s2StaysFollower, deposedByReply, entriesLostInTransit],
    checkers,
    seeds: 3,
  });
  await simulateAll({
    scenarios: [twoHigherTerms, successBurst],
    checkers: [...checkers, 'PROGRESS', 'ONE-VOTE'],
    seeds: 2,
  });
  await simulate({ scenario: threeWithPauses, checkers, seeds: 4 });
  await simulate({ scenario: fiveWithPartitions, checkers, seeds: 6 });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'MATCH-MONO', ...checkers],
    seeds: 5,
  });
  await simulate(simulationOf(space, { servers: 2, levels: ['long diverged logs', 'rare requests'], variant: 12 }));
  await sample(leaderCalls, 16);
  await simulateAll(idleRuns(space));
  await simulateAll(outlastingRuns(space));
});
