import {
  ask,
  connect,
  crash,
  crashesAfterWrites,
  heal,
  hold,
  idleRuns,
  inOrder,
  multiPaxosRules,
  multiPaxosSpace,
  noop,
  note,
  outlastingRuns,
  read,
  release,
  replicasWithin,
  restart,
  roundOf,
  sample,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  swap,
  test,
  traces,
  wait,
  write,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { Ballot, Command, NodeId, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { leaderTarget } from './fuzz.ts';
import { sizes } from './sizes.ts';

const { elect, executed, accepted } = replicasWithin(3000);
const { until } = stepsWithin(3000);

const checkers = [
  'BALLOT-UNIQUE',
  'SLOT-DUR',
  'SLOT-PROMISE-MONO',
  'SLOT-ONE-VALUE',
  'SLOT-P2C',
  'SLOT-AGREE',
  'SLOT-ORDER',
  'RESULT',
  'REPLICAS',
  'ANSWER',
] as const satisfies Simulated['checkers'];

const threeServers: readonly NodeId[] = ['S1', 'S2', 'S3'];
const fiveServers: readonly NodeId[] = [...threeServers, 'S4', 'S5'];

const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'election' });
const untilFollower = (node: NodeId, otherwise: string): ScriptStep =>
  until([{ node, field: 'role', is: 'follower' }], otherwise, multiPaxosRules.leadership);

/** Cuts all links except these two-way links. */
function keepOnlyLinks(servers: readonly NodeId[], ...up: readonly (readonly [NodeId, NodeId])[]): ScriptStep {
  const isUp = (from: NodeId, to: NodeId): boolean =>
    up.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  return {
    do: 'cut',
    links: servers.flatMap((from) =>
      servers.filter((to) => to !== from && !isUp(from, to)).map((to) => [from, to] as const),
    ),
  };
}

/** Request number `seq` of client c1. */
const command = (seq: number): Command => write(`v${seq}`, 'c1', seq);
const submitRange = (node: NodeId, from: number, to: number): readonly ScriptStep[] =>
  Array.from({ length: to - from + 1 }, (_, i) => ask(node, { command: command(from + i) }));

function scripted(name: string, script: readonly ScriptStep[], overrides: Partial<Scenario> = {}): Scenario {
  return {
    name,
    servers: 3,
    manualTimers: ['election'],
    script: [...script, { do: 'free-timers' }],
    settleWithinMs: 3000,
    mustAnswer: true,
    ...overrides,
  };
}

const runScenarios = (scenarios: readonly Scenario[], seeds = 2): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

// Slots left open by a crashed leader.

/**
 * All servers execute slots 1 to 3. Only S1 and S2 accept slots 4 to 6 (just slot 4 if the leader does not pipeline).
 * S1 then crashes and `newLeader` takes over.
 */
const threeOpenSlots = (newLeader: NodeId): Scenario =>
  scripted(`from slot 4 on, S1 reaches only S2; then S1 crashes, and ${newLeader} starts an election`, [
    ...elect('S1'),
    ...submitRange('S1', 1, 3),
    executed(threeServers, 3),
    {
      do: 'cut',
      links: [
        ['S1', 'S3'],
        ['S3', 'S1'],
        ['S2', 'S3'],
        ['S3', 'S2'],
        ['S2', 'S1'],
      ],
    },
    ...submitRange('S1', 4, 6),
    accepted(['S1', 'S2'], 4, command(4)),
    wait(30),
    crash('S1'),
    connect(['S2', 'S3']),
    ...elect(newLeader),
    ask(newLeader, { command: write('new', 'c2') }),
    executed(['S2', 'S3'], 5),
    heal,
    restart('S1'),
    executed(threeServers, 5),
  ]);

type CommandsBySlot = Readonly<Record<Slot, Command>>;

/** The persistent state of an acceptor that cast all its votes in one ballot. */
const persistedState = (promised: Ballot, votes: CommandsBySlot): Pick<ReplicaState, 'promised' | 'accepted'> => ({
  promised,
  accepted: Object.fromEntries(Object.entries(votes).map(([slot, v]) => [slot, { n: promised, v }])),
});

const oldBallot = roundOf(1, 'S1');

/** S1 has crashed, and S2 and S3 have accepted these slots in its ballot. Returns one scenario per successor. */
const takeoverScenarios = (
  name: string,
  acceptedSlots: readonly [CommandsBySlot, CommandsBySlot],
  slots: number,
): readonly Scenario[] =>
  (['S2', 'S3'] as const).map((newLeader) =>
    scripted(
      `${name}; S1 crashes, and ${newLeader} starts an election`,
      [
        crash('S1'),
        ...elect(newLeader),
        ask(newLeader, { command: write('new', 'c2') }),
        executed(['S2', 'S3'], slots + 1),
        restart('S1'),
        executed(threeServers, slots + 1),
      ],
      {
        start: {
          S1: persistedState(oldBallot, { ...acceptedSlots[0], ...acceptedSlots[1] }),
          S2: persistedState(oldBallot, acceptedSlots[0]),
          S3: persistedState(oldBallot, acceptedSlots[1]),
        },
      },
    ),
  );

const [v1, v2, v3, v4] = [command(1), command(2), command(3), command(4)];

/** Two successive leaders have left slots open under different ballots. */
const twoFormerLeaders = scripted(
  'S1 left slots 1 and 3 open; the next leader, S2, stopped after slot 2; now S3 starts an election',
  [...elect('S3'), ask('S3', { command: write('new', 'c2') }), executed(threeServers, 4)],
  {
    servers: 3,
    start: {
      S1: persistedState(oldBallot, { 1: v1, 3: v3 }),
      S2: {
        promised: roundOf(2, 'S2'),
        accepted: {
          1: { n: roundOf(2, 'S2'), v: v1 },
          2: { n: roundOf(2, 'S2'), v: noop },
          3: { n: oldBallot, v: v3 },
        },
      },
      S3: { promised: roundOf(2, 'S2'), accepted: {} },
    },
  },
);

/** More commands than fit in one batch, for solutions that run phase 1 on batches of slots. */
const commandBurst = scripted(
  'S1 crashes with slot 1 open; S2 starts an election and gets 25 commands at once',
  [
    crash('S1'),
    ...elect('S2'),
    ...submitRange('S2', 2, 26),
    executed(['S2', 'S3'], 26),
    restart('S1'),
    executed(threeServers, 26),
  ],
  {
    start: {
      S1: persistedState(oldBallot, { 1: v1 }),
      S2: persistedState(oldBallot, { 1: v1 }),
      S3: persistedState(oldBallot, {}),
    },
  },
);

test('completes the slots that a crashed leader left open', async () => {
  await runScenarios([
    threeOpenSlots('S2'),
    threeOpenSlots('S3'),
    ...takeoverScenarios(
      'slots 1 and 3 are chosen, and slot 2 was never proposed',
      [
        { 1: v1, 3: v3 },
        { 1: v1, 3: v3 },
      ],
      3,
    ),
    ...takeoverScenarios(
      'S2 has accepted only slot 4, and S3 has accepted slots 1 and 2',
      [{ 4: v4 }, { 1: v1, 2: v2 }],
      4,
    ),
    twoFormerLeaders,
    commandBurst,
  ]);
  await simulateAll(sizedRuns(sizes));
});

// Leader changes.

const partitionedLeader = scripted(
  'the leader S1 is partitioned, and S2 starts an election; both get a command, and then the partition heals',
  [
    ...elect('S1'),
    ask('S1', { command: command(1) }),
    executed(threeServers, 1),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', { command: write('mine', 'c2') }),
    wait(60),
    ...elect('S2'),
    ask('S2', { command: write('theirs', 'c3') }),
    executed(['S2', 'S3'], 2),
    heal,
    untilFollower('S1', 'S1 must become a follower once it can reach the new leader, S2'),
    executed(threeServers, 2),
  ],
);

/**
 * The owner of the higher ballot has crashed, so S1 learns about that ballot only from nacks. S1 may need two attempts
 * to exceed it.
 */
const rejectedLeader = scripted(
  'S2 starts an election that reaches only S3, and crashes; the old leader S1 gets another command',
  [
    ...elect('S1'),
    ask('S1', { command: command(1) }),
    executed(threeServers, 1),
    connect(['S2', 'S3'], ['S1']),
    ...hold(['S3'], ['S2']),
    timeout('S2'),
    wait(60),
    crash('S2'),
    connect(['S1', 'S3']),
    ask('S1', { command: command(2) }),
    untilFollower('S1', "S3 must reject S1 because of S2's higher ballot, and S1 must then become a follower"),
    timeout('S1'),
    wait(60),
    ...elect('S1'),
    ask('S1', { command: command(2) }),
    executed(['S1', 'S3'], 2),
    heal,
    restart('S2'),
  ],
);

const latePromise = scripted(
  "the replies to S1's first election arrive after S1 has started its second",
  [
    ...hold(['S2', 'S3'], ['S1']),
    connect(['S1', 'S2', 'S3'], ['S4', 'S5']),
    timeout('S1'),
    wait(40),
    connect(['S1', 'S4'], ['S2', 'S3', 'S5']),
    timeout('S1'),
    wait(40),
    heal,
    release,
    wait(40),
    heal,
    ...elect('S1'),
    ask('S1', { command: command(1) }),
    executed(fiveServers, 1),
  ],
  {
    servers: 5,
    situations: [
      inOrder(
        "S2 replied before S1's second election, and S1 heard from it afterwards",
        { what: 'held', from: 'S2', to: 'S1' },
        { node: 'S1', event: { name: 'election' } },
        { node: 'S1', event: { from: 'S2' } },
      ),
    ],
  },
);

/**
 * The old leader learns the new leader's decision without having seen its prepare or accept. S2 is connected only to
 * the old leader.
 */
const learnsNewLeadersDecision = scripted(
  'S1 gets "a" and reaches only S2, while S3 gets "b" and reaches the others; then S1 reconnects to S3, while S2 reaches only S1',
  [
    ...elect('S1'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ask('S1', { command: write('a', 'c1') }),
    accepted(['S1', 'S2'], 1, write('a', 'c1')),
    ...elect('S3'),
    ask('S3', { command: write('b', 'c2') }),
    executed(['S3', 'S4', 'S5'], 1),
    note('S1 hears S3 and S2, S2 hears S1 alone'),
    keepOnlyLinks(fiveServers, ['S1', 'S2'], ['S1', 'S3'], ['S3', 'S4'], ['S3', 'S5']),
    wait(300),
    untilFollower('S1', 'S1 must become a follower once it can reach the new leader, S3'),
    heal,
    executed(fiveServers, 1),
  ],
  { servers: 5 },
);

test('steps down when another server starts a higher ballot', () =>
  runScenarios([learnsNewLeadersDecision, partitionedLeader, rejectedLeader, latePromise]));

// Lagging replicas.

/** Only S1 has accepted its value, and a different one is chosen for the slot. */
const staleVote = scripted(
  'S1 is cut off and gets "a", while S2 gets "b" and reaches S3; then the partition heals',
  [
    ...elect('S1'),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', { command: write('a', 'c1') }),
    wait(60),
    ...elect('S2'),
    ask('S2', { command: write('b', 'c2') }),
    executed(['S2', 'S3'], 1),
    heal,
    executed(threeServers, 1),
    ask('S2', { command: read('c3') }),
    executed(threeServers, 2),
  ],
  {
    situations: [
      inOrder('S1 accepted "a" for slot 1', { node: 'S1', after: { accepted: { 1: { v: write('a', 'c1') } } } }),
    ],
  },
);

/** Two of five servers have accepted values that were not chosen. They rejoin one after the other. */
const staleVotesOfFive = scripted(
  'S1 gets "a" and "a2" and reaches only S2, while S3 gets "b", "c" and "d" and reaches the others; then the partition heals',
  [
    ...elect('S1'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ask('S1', { command: write('a', 'c1', 1) }),
    ask('S1', { command: write('a2', 'c1', 2) }),
    accepted(['S2'], 1, write('a', 'c1', 1)),
    wait(30),
    ...elect('S3'),
    ...['b', 'c', 'd'].map((v) => ask('S3', { command: write(v, v) })),
    executed(['S3', 'S4', 'S5'], 3),
    crash('S1'),
    heal,
    executed(['S2', 'S3', 'S4', 'S5'], 3),
    restart('S1'),
    executed(fiveServers, 3),
  ],
  { servers: 5 },
);

const laggingReplica = scripted('S3 misses ten commands, and S2 crashes and restarts', [
  ...elect('S1'),
  connect(['S1', 'S2'], ['S3']),
  ...submitRange('S1', 1, 10),
  executed(['S1', 'S2'], 10),
  crash('S2'),
  heal,
  restart('S2'),
  executed(threeServers, 10),
]);

/** The accept requests for slots 1 to 3 arrive in reverse order. */
const outOfOrder = scripted('S1 gets three commands, and its messages arrive in reverse order', [
  ...elect('S1'),
  ...hold(['S1'], ['S2', 'S3']),
  ask('S1', { command: command(1) }),
  wait(1),
  ask('S1', { command: command(2) }),
  ask('S1', { command: command(3) }),
  wait(20),
  { do: 'release', order: 'newest-first' },
  executed(threeServers, 3),
  ask('S1', { command: read('c3') }),
  executed(threeServers, 4),
]);

/** No election takes place, so only retransmission can recover the slot. */
const lostAccepts = scripted(
  'S1 is cut off briefly while it gets its second command, and no other server starts an election',
  [
    ...elect('S1'),
    ask('S1', { command: command(1) }),
    executed(threeServers, 1),
    connect(['S1'], ['S2', 'S3']),
    ask('S1', { command: command(2) }),
    wait(20),
    heal,
    ask('S1', { command: command(3) }),
    executed(threeServers, 3),
  ],
  { situations: [inOrder('an accept request was lost', { what: 'cut', from: 'S1', message: 'accept' })] },
);

const lostLastAccepts = scripted(
  'S1 reaches only one of its four peers while it gets two commands; no further command arrives',
  [
    ...elect('S1'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ...submitRange('S1', 1, 2),
    wait(120),
    heal,
    executed(fiveServers, 2),
  ],
  { servers: 5 },
);

test('gives every server the same log, even a server that was behind', () =>
  runScenarios([staleVote, staleVotesOfFive, laggingReplica, outOfOrder, lostAccepts, lostLastAccepts]));

// Retries.

/**
 * The leader crashes before it replies to a chosen request, and the client retries at the next leader. That leader may
 * use a new slot or return the stored result, so the expected number of slots counts only distinct requests.
 */
const retryAtNewLeader = (newLeader: NodeId): Scenario =>
  scripted(`S1 crashes before replying to its client, and the client retries at ${newLeader}`, [
    ...elect('S1'),
    ask('S1', { command: write('a', 'c1', 1) }),
    executed(threeServers, 1),
    {
      do: 'cut',
      links: [
        ['S2', 'S1'],
        ['S3', 'S1'],
      ],
    },
    ask('S1', { command: swap('a', 'b', 'c1', 2) }),
    accepted(threeServers, 2, swap('a', 'b', 'c1', 2)),
    crash('S1'),
    heal,
    ...elect(newLeader),
    ask(newLeader, { command: swap('a', 'b', 'c1', 2) }),
    ask(newLeader, { command: read('c2') }),
    executed(['S2', 'S3'], 3),
    restart('S1'),
    executed(threeServers, 3),
  ]);

const retriesAtSameLeader = scripted(
  'a client sends the same request to the leader three times, while another client writes',
  [
    ...elect('S1'),
    ask('S1', { command: write('a', 'c1', 1) }),
    ask('S1', { command: swap('a', 'b', 'c2', 1) }),
    ask('S1', { command: swap('a', 'b', 'c2', 1) }),
    executed(threeServers, 2),
    ask('S1', { command: write('a', 'c1', 2) }),
    ask('S1', { command: swap('a', 'b', 'c2', 1) }),
    ask('S1', { command: read('c3') }),
    executed(threeServers, 4),
  ],
);

test('executes a request once when its client retries', () =>
  runScenarios([retryAtNewLeader('S2'), retryAtNewLeader('S3'), retriesAtSameLeader]));

// Crashes and new ballots during pending work.

/** S1 must not reuse its ballot after the restart, since promises for it may still be in flight. */
const electionAfterCrash = scripted(
  'S1 starts an election, crashes soon after, and starts another election',
  [timeout('S1'), wait(30), crash('S1'), restart('S1'), timeout('S1'), wait(60)],
  {
    situations: [
      inOrder(
        'S1 sent a prepare before and after its crash',
        { node: 'S1', departure: { message: { type: 'prepare' } } },
        { node: 'S1', kind: 'crash' },
        { node: 'S1', departure: { message: { type: 'prepare' } } },
      ),
    ],
  },
);

/**
 * Catches code that awaits a write before proposing, and doesn't notice that its ballot was replaced during the write.
 */
const newBallotDuringWrite = (afterMs: number): Scenario =>
  scripted(
    `the leader S1 has a slow disk and gets a command; S2 starts an election, and ${afterMs} ms later S1 ` +
      'starts one too',
    [
      ...elect('S1'),
      slowDisk('S1', 100),
      ask('S1', { command: command(1) }),
      wait(5),
      timeout('S2'),
      wait(afterMs),
      timeout('S1'),
      wait(600),
      slowDisk('S1', 0),
    ],
    {
      situations: [
        inOrder("S2's prepare arrived during S1's write", {
          node: 'S1',
          event: { from: 'S2', message: { type: 'prepare' } },
          isWriting: true,
        }),
      ],
    },
  );

/**
 * S1 has promised 1.S2 and accepts 2.S3 without a prepare. That implies a promise for 2.S3, which must survive the
 * crash.
 */
const promisedByAccepting = scripted(
  'S1 gets an accept request for a ballot that it had not promised, crashes, and then gets one for a lower ballot',
  [
    {
      do: 'inject',
      from: 'S3',
      to: 'S1',
      message: { type: 'accept', n: roundOf(2, 'S3'), slot: 1, v: v1 } as { type: 'accept' },
    },
    wait(30),
    crash('S1'),
    restart('S1'),
    note('what S2 had sent to S1 arrives'),
    {
      do: 'inject',
      from: 'S2',
      to: 'S1',
      message: { type: 'accept', n: roundOf(1, 'S2'), slot: 1, v: v2 } as { type: 'accept' },
    },
    wait(30),
    connect(['S1', 'S2']),
    ...elect('S2'),
    ask('S2', { command: v3 }),
    executed(['S1', 'S2'], 2),
    heal,
    executed(threeServers, 2),
  ],
  {
    start: {
      S1: { promised: roundOf(1, 'S2'), accepted: {} },
      S2: { promised: roundOf(2, 'S3'), accepted: {} },
      S3: persistedState(roundOf(2, 'S3'), { 1: v1 }),
    },
  },
);

/**
 * Catches code that awaits between checking the ballot and accepting, and meanwhile sends a promise that omits the
 * value.
 */
const acceptThenPrepare = scripted(
  'an accept request from S1 and a higher prepare from S3 reach S2 at the same time',
  [
    ...elect('S1'),
    wait(60),
    keepOnlyLinks(threeServers, ['S1', 'S2'], ['S2', 'S3']),
    ...hold(['S1', 'S3'], ['S2']),
    ask('S1', { command: v1 }),
    wait(60),
    timeout('S3'),
    wait(15),
    slowDisk('S2', 2),
    release,
    wait(60),
    ask('S3', { command: v2 }),
    wait(60),
  ],
  {
    situations: [
      inOrder(
        'the prepare arrived during the write for the accept request',
        { node: 'S2', event: { from: 'S1', message: { type: 'accept' } } },
        { node: 'S2', event: { from: 'S3', message: { type: 'prepare' } }, isWriting: true },
      ),
    ],
  },
);

const preemptedWhileWriting = scripted(
  'S1 and S2 start elections at once; S1 has a slow disk, and its messages reach only S3',
  [
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S2', 'S3'],
      ],
    },
    slowDisk('S1', 30),
    timeout('S1'),
    timeout('S2'),
    wait(200),
    ask('S1', { command: v1 }),
    wait(100),
  ],
  {
    situations: [
      inOrder("S2's prepare arrived during S1's write", {
        node: 'S1',
        event: { from: 'S2', message: { type: 'prepare' } },
        isWriting: true,
      }),
    ],
  },
);

/**
 * A leader that runs phase 1 in batches loses the prepares for its next batch. It may resend them, or step down and drop
 * its queued commands, so only the final command must be executed.
 */
const burstWhileCutOff = scripted(
  'the leader S1 is cut off briefly while it gets 25 commands at once',
  [...elect('S1'), wait(30), connect(['S1'], ['S2', 'S3']), ...submitRange('S1', 1, 25), wait(100), heal, wait(1000)],
  { situations: [inOrder('an accept request was lost', { what: 'cut', from: 'S1', message: 'accept' })] },
);

/** S2 and S3 have chosen slots 1 and 3. Each replaces those votes, and casts new ones in slots 2 and 4. */
const replacedVotes: Scenario = {
  name: 'S2 and S3 have accepted slots 1 and 3; S2 takes over and gets a command',
  servers: 3,
  manualTimers: ['election'],
  start: {
    S1: persistedState(oldBallot, {}),
    S2: persistedState(roundOf(2, 'S3'), { 1: v1, 3: v3 }),
    S3: persistedState(roundOf(2, 'S3'), { 1: v1, 3: v3 }),
  },
  script: [connect(['S2', 'S3']), ...elect('S2'), ask('S2', { command: v4 }), executed(['S2'], 4)],
};

/** Leaves only S1 and `node`, which must execute slots 1 to 3 without any request. */
const recoveryWithS1 = (node: NodeId, other: NodeId) => (): readonly ScriptStep[] => [
  crash(other),
  connect(['S1', node]),
  { do: 'free-timers' },
  executed(['S1', node], 3),
];

/** Afterwards, only the restarted server can tell S1 of the chosen values. */
async function crashAfterEachWrite(): Promise<void> {
  const runs = await traces({ scenario: replacedVotes, checkers, seeds: 1 });
  for (const [node, other] of [
    ['S2', 'S3'],
    ['S3', 'S2'],
  ] as const) {
    await runScenarios(crashesAfterWrites(replacedVotes, runs, { node, recovery: recoveryWithS1(node, other) }), 1);
  }
}

/** S1 and `other` have chosen slots 1 and 3. The third server still has its own older votes for other values. */
function conflictingVotes(node: NodeId, other: NodeId): Scenario {
  const chosen = persistedState(roundOf(2, 'S1'), { 1: v1, 3: v3 });
  const { accepted: lost } = persistedState(roundOf(1, node), {
    1: write('lost', 'c2'),
    2: write('lost', 'c3'),
    3: write('lost', 'c4'),
  });
  return {
    name: `slots 1 and 3 are chosen, but ${node} has older votes for other values; S2 takes over with S3`,
    servers: 3,
    manualTimers: ['election'],
    start: { S1: chosen, [other]: chosen, [node]: { ...chosen, accepted: lost } },
    script: [connect(['S2', 'S3']), ...elect('S2'), executed(['S2'], 3)],
  };
}

/** Afterwards, the restarted server's votes compete with S1's, and must not displace the chosen values. */
async function crashWhileReplacingVotes(node: NodeId, other: NodeId): Promise<void> {
  const scenario = conflictingVotes(node, other);
  const runs = await traces({ scenario, checkers, seeds: 1 });
  await runScenarios(crashesAfterWrites(scenario, runs, { node, recovery: recoveryWithS1(node, other) }), 1);
}

// Random faults.

/**
 * Three clients at a time each send one request twice, so leaders see requests that an earlier leader proposed. A
 * client never sends a second request, because that request could overtake the first. Correct solutions differ on
 * whether they then execute the first.
 */
function retriedCommand(count: number): Command {
  const round = Math.floor(count / 6) + 1;
  const session = { clientId: `c${count % 3}.${round}`, seq: 1 };
  return [
    swap(round - 1, round, session.clientId, session.seq),
    { op: 'put', key: 'x', value: round, ...session },
    { op: 'get', key: 'x', ...session },
  ][count % 3] as Command;
}

test('agrees on one log despite crashes, lost messages and competing leaders', async () => {
  await runScenarios([electionAfterCrash, ...[20, 40, 60].map(newBallotDuringWrite), promisedByAccepting]);
  const randomFaults: Omit<Scenario, 'name' | 'servers'> = {
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 300 },
    faults: {
      kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
      episodes: 5,
      forMs: 1800,
    },
    workload: { everyMs: 60, command: (count) => ({ command: retriedCommand(count) }) },
    settleWithinMs: 5000,
    mustAnswer: true,
  };
  await simulate({
    scenario: { ...randomFaults, servers: 3, name: 'three replicas with random faults' },
    checkers,
    seeds: 7,
  });
  await simulate({
    scenario: { ...randomFaults, servers: 5, name: 'five replicas with random faults' },
    checkers,
    seeds: 2,
  });
  await runScenarios([acceptThenPrepare, preemptedWhileWriting], 2);
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => ({ command: retriedCommand(count) })),
    checkers,
    seeds: 4,
  });
  await sample(leaderTarget, 3);
  await simulate(
    simulationOf(multiPaxosSpace, {
      servers: 2,
      faults: ['reboot', 'election'],
      levels: ['frequent faults', 'late retries', 'high ballots'],
    }),
  );
  await simulateAll(idleRuns(multiPaxosSpace));
  await runScenarios([burstWhileCutOff], 1);
  await simulateAll(outlastingRuns(multiPaxosSpace));
  await crashAfterEachWrite();
  await crashWhileReplacingVotes('S2', 'S3');
  await crashWhileReplacingVotes('S3', 'S2');
});
