import {
  ask,
  expect,
  hold,
  inOrder,
  invoke,
  note,
  pbftMessages,
  pbftRules,
  pbftSpace,
  putOp,
  release,
  requestOf,
  say,
  signedBy,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  test,
  wait,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { NodeId } from '#tasks/task-17-pbft';
import { sizes } from './sizes.ts';

const { until } = stepsWithin(5000);

const checkers = [
  'UNFORGED',
  'NO-EQUIV',
  'PREP-AGREE',
  'BFT-AGREE',
  'EXECUTION',
  'BFT-RESULT',
] as const satisfies Simulated['checkers'];

type Adversaries = NonNullable<Scenario['adversaries']>;
type Behaviour = Adversaries[NodeId];

const runScenarios = (scenarios: readonly Scenario[], seeds: number): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

/**
 * Two clients send requests over a network that reorders and duplicates. It loses nothing, because replicas do not
 * retransmit.
 */
const underLoad: Omit<Scenario, 'name' | 'servers'> = {
  clients: 2,
  network: { duplication: 0.1, late: 0.2, lateMsMax: 150 },
  faults: { kinds: [], episodes: 0, forMs: 200 },
  workload: { everyMs: 80, command: (count) => invoke(putOp(count % 3 === 0 ? 'x' : 'y', count)) },
};

const mustComplete: Partial<Scenario> = { settleWithinMs: 8000, mustAnswer: true };

const behaviourDescriptions: Readonly<Record<Behaviour['do'], string>> = {
  'silent': 'is silent',
  'selective': 'sends only to S2',
  'delay': 'is slow',
  'equivocate': 'equivocates, sending S2 conflicting messages',
  'forge-ack': 'forges acknowledgements',
  'double-vote': 'votes for every proposal',
  'impersonate': "votes under other replicas' names",
  'bit-flip': 'flips a bit in every message',
  'replay': "replays its own and other replicas' messages",
  'puppet': 'is controlled by an attacker',
};

const faultyScenario = (node: NodeId, behaviour: Behaviour, overrides: Partial<Scenario> = {}): Scenario => ({
  ...underLoad,
  name: `four replicas; ${node} ${behaviourDescriptions[behaviour.do]}`,
  servers: 4,
  adversaries: { [node]: behaviour },
  ...overrides,
});

const untilExecuted = (nodes: readonly NodeId[], count: number): ScriptStep =>
  until(
    nodes.map((node) => ({ node, field: 'lastExecuted', atLeast: count })),
    `${nodes.join(', ')} must execute the requests up to sequence number ${count}`,
    pbftRules.progress,
  );

const allReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
const correctReplicas: readonly NodeId[] = ['S1', 'S2', 'S3'];

/**
 * Catches code that awaits between checking the high watermark and assigning a sequence number, and so admits both
 * requests.
 */
const lastSequenceNumber: Scenario = {
  name: 'one sequence number is left, and two clients send requests at once',
  servers: 4,
  clients: 2,
  start: Object.fromEntries(allReplicas.map((node) => [node, { high: 1 }])),
  script: [
    slowDisk('S1', 30),
    ask('C1', invoke(putOp('x', 1))),
    ask('C2', invoke(putOp('y', 2))),
    wait(200),
    expect(
      [{ node: 'S1', field: 'seq', atMost: 1 }],
      'S1 must not raise state.seq above the high watermark',
      pbftRules.requests,
    ),
  ],
};

// Progress.

test('serves clients and executes the same requests on all replicas', async () => {
  await runScenarios(
    [
      { ...underLoad, ...mustComplete, name: 'four replicas, two clients', servers: 4 },
      { ...underLoad, ...mustComplete, name: 'seven replicas, one client', servers: 7, clients: 1 },
      {
        name: 'five requests, one after the other',
        servers: 4,
        clients: 2,
        script: [
          ...[1, 2, 3, 4, 5].flatMap((n) => [ask(n % 2 === 0 ? 'C2' : 'C1', invoke(putOp('x', n))), wait(100)]),
          untilExecuted(allReplicas, 5),
        ],
      },
      lastSequenceNumber,
    ],
    2,
  );
  await simulate(
    simulationOf(pbftSpace, {
      servers: 4,
      levels: ['identical writes', 'sequence numbers from 9', 'f silent backups'],
    }),
  );
});

test('makes progress while a backup is silent or slow', () =>
  runScenarios(
    [
      faultyScenario('S4', { do: 'silent' }, mustComplete),
      faultyScenario('S4', { do: 'selective', to: ['S2'] }, mustComplete),
      faultyScenario('S4', { do: 'delay', byMs: 200 }, mustComplete),
      {
        ...underLoad,
        ...mustComplete,
        name: 'seven replicas; S6 is silent, and S7 is slow',
        servers: 7,
        clients: 1,
        adversaries: { S6: { do: 'silent' }, S7: { do: 'delay', byMs: 100 } },
      },
      {
        name: 'S4 is silent, and a client sends two requests',
        servers: 4,
        clients: 1,
        adversaries: { S4: { do: 'silent' } },
        script: [
          ask('C1', invoke(putOp('x', 1))),
          wait(100),
          ask('C1', invoke(putOp('x', 2))),
          untilExecuted(correctReplicas, 2),
        ],
      },
    ],
    1,
  ));

test('makes progress while a backup is Byzantine', () =>
  runScenarios(
    [
      faultyScenario('S4', { do: 'equivocate', to: ['S2'] }, mustComplete),
      faultyScenario('S4', { do: 'equivocate', to: ['S1', 'S2', 'S3', 'C1', 'C2'] }, mustComplete),
      faultyScenario('S4', { do: 'forge-ack' }, mustComplete),
      faultyScenario('S4', { do: 'double-vote' }, mustComplete),
      faultyScenario('S4', { do: 'impersonate' }, mustComplete),
      faultyScenario('S4', { do: 'bit-flip' }, mustComplete),
      faultyScenario('S4', { do: 'replay' }, mustComplete),
      {
        ...underLoad,
        ...mustComplete,
        name: "seven replicas; S6 votes for every proposal, and S7 votes under other replicas' names",
        servers: 7,
        clients: 1,
        adversaries: { S6: { do: 'double-vote' }, S7: { do: 'impersonate' } },
      },
    ],
    1,
  ));

// Two requests for one sequence number. The primary is a puppet: it sends only scripted messages.

const [x, y] = [pbftMessages(requestOf('C1', 1, putOp('x', 'a'))), pbftMessages(requestOf('C2', 1, putOp('x', 'b')))];
const primary = 'S1';

const puppetScenario = (name: string, script: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 4,
  clients: 2,
  adversaries: { S1: { do: 'puppet' } },
  script: [ask('C1', invoke(putOp('x', 'a'))), ask('C2', invoke(putOp('x', 'b'))), wait(20), ...script, wait(200)],
});

const splitProposals: Scenario = puppetScenario(
  'the primary proposes one request to S2 and S3, another to S4, and votes for both',
  [
    ...say(primary, ['S2', 'S3'], x.prePrepare()),
    ...say(primary, ['S4'], y.prePrepare()),
    ...say(primary, ['S2', 'S3', 'S4'], x.prepare(primary), y.prepare(primary), x.commit(primary), y.commit(primary)),
  ],
);

const secondProposal: Scenario = puppetScenario(
  'the primary proposes one request to S2 and another to S3 and S4, then also the first to S3',
  [
    ...hold(['S4'], ['S2', 'S3']),
    ...say(primary, ['S2'], x.prePrepare()),
    ...say(primary, ['S3', 'S4'], y.prePrepare()),
    wait(30),
    ...say(primary, ['S3'], x.prePrepare()),
    wait(30),
    ...say(primary, ['S2', 'S3', 'S4'], x.commit(primary), y.commit(primary)),
    wait(30),
    release,
  ],
);

/** Catches code that awaits between checking that a sequence number is free and claiming it. */
const simultaneousProposals: Scenario = puppetScenario(
  'the primary proposes two requests to all backups at the same moment',
  [...say(primary, ['S2', 'S3', 'S4'], x.prePrepare(), y.prePrepare())],
);

const impersonation: Scenario = puppetScenario("the primary sends prepares under other replicas' names", [
  ...say(primary, ['S2', 'S3'], x.prePrepare()),
  ...say(primary, ['S4'], y.prePrepare()),
  ...['S2', 'S3', 'S4'].flatMap((name) =>
    [x, y].flatMap((messages) =>
      say(
        primary,
        ['S2', 'S3', 'S4'],
        signedBy(primary, { ...messages.prepare(name) }),
        signedBy(primary, { ...messages.commit(name) }),
      ),
    ),
  ),
]);

/** A quorum must not be so large that the correct replicas can't form it. */
const twoSilentBackups: Scenario = {
  name: 'seven replicas; the primary is correct, and S6 and S7 are silent',
  servers: 7,
  clients: 1,
  adversaries: { S6: { do: 'silent' }, S7: { do: 'silent' } },
  script: [ask('C1', invoke(putOp('x', 1))), untilExecuted([...allReplicas, 'S5'], 1)],
};

/** Only the last scenario requires progress, because a Byzantine primary can prevent it. */
test('keeps replicas in agreement when the primary equivocates', () =>
  runScenarios(
    [
      ...([['S2'], ['S2', 'S3'], ['S3', 'C1', 'C2']] as const).map((to) =>
        faultyScenario(
          'S1',
          { do: 'equivocate', to },
          { name: `four replicas; the primary equivocates, sending ${to.join(' and ')} conflicting messages` },
        ),
      ),
      faultyScenario(
        'S1',
        { do: 'selective', to: ['S2', 'S3'] },
        { name: 'four replicas; the primary sends only to S2 and S3' },
      ),
      faultyScenario('S1', { do: 'double-vote' }),
      faultyScenario('S1', { do: 'impersonate' }),
      faultyScenario('S1', { do: 'replay' }),
      splitProposals,
      secondProposal,
      simultaneousProposals,
      impersonation,
      {
        ...underLoad,
        name: 'seven replicas; the primary sends S2, S3 and S4 conflicting messages, and S7 votes for every proposal',
        servers: 7,
        adversaries: { S1: { do: 'equivocate', to: ['S2', 'S3', 'S4'] }, S7: { do: 'double-vote' } },
      },
      twoSilentBackups,
    ],
    2,
  ));

// Execution order.

const lateVotes: Scenario = {
  name: 'the votes for a request reach S3 late',
  situations: [
    inOrder(
      'S3 executed the request after its votes had been held back',
      { what: 'held', from: 'S2', to: 'S3' },
      { node: 'S3', after: { lastExecuted: 1 } },
    ),
  ],
  servers: 4,
  clients: 2,
  script: [
    ask('C1', invoke(putOp('x', 'a'))),
    wait(6),
    note('the messages of the others about number 1 reach S3 late'),
    until(
      [{ node: 'S1', field: 'seq', atLeast: 1 }],
      "S1 must assign sequence number 1 to C1's request",
      pbftRules.requests,
    ),
    ...hold(['S1', 'S2', 'S4'], ['S3']),
    untilExecuted(['S1'], 1),
    wait(40),
    release,
    wait(0),
  ],
};

/** S3's incoming messages are held and then delivered newest first, so sequence number 2 arrives before 1. */
const reversedDelivery: Scenario = {
  name: 'S3 receives the messages for sequence number 2 before those for 1',
  servers: 4,
  clients: 2,
  script: [
    ...hold(['S1', 'S2', 'S4'], ['S3']),
    ask('C1', invoke(putOp('x', 'a'))),
    untilExecuted(['S1', 'S2', 'S4'], 1),
    ask('C2', invoke(putOp('x', 'b'))),
    untilExecuted(['S1', 'S2', 'S4'], 2),
    wait(30),
    note('what was sent last arrives first'),
    { do: 'release', order: 'newest-first' },
    untilExecuted(allReplicas, 2),
    wait(50),
  ],
};

/** The request is delayed until C1 times out and resends it to all replicas. */
const clientRetries: Scenario = {
  name: 'a client retries a slow request several times',
  situations: [
    inOrder(
      'C1 retried before S1 executed its request',
      { node: 'S2', event: { from: 'C1', kind: 'message' } },
      { node: 'S1', after: { lastExecuted: 1 }, before: { lastExecuted: 0 } },
    ),
  ],
  servers: 4,
  clients: 2,
  adversaries: {},
  script: [
    ...hold(['S2', 'S3'], allReplicas),
    ask('C1', invoke(putOp('x', 1))),
    wait(1000),
    release,
    untilExecuted(allReplicas, 1),
    ask('C1', invoke(putOp('x', 2))),
    ask('C2', invoke(putOp('x', 3))),
    wait(300),
  ],
  ...mustComplete,
};

test('executes in the same order on all replicas despite late messages', async () => {
  await runScenarios(
    [
      lateVotes,
      reversedDelivery,
      clientRetries,
      {
        ...underLoad,
        ...mustComplete,
        name: 'four replicas; long delays reorder the messages',
        servers: 4,
        network: { duplication: 0.3, late: 0.5, lateMsMax: 600 },
        workload: { everyMs: 40, command: (count) => invoke(putOp('x', count)) },
        clients: 4,
      },
    ],
    2,
  );
  await simulateAll(sizedRuns(sizes));
});

// The client.

const forgedReplyFirst: Scenario = {
  name: 'the Byzantine replica replies at once, and the correct replicas reply late',
  situations: [
    inOrder(
      "S4's reply arrived before C1 finished its first request",
      { node: 'C1', event: { from: 'S4' } },
      { node: 'C1', departure: { kind: 'answer' } },
      { node: 'C1', event: { kind: 'client' } },
    ),
  ],
  servers: 4,
  clients: 1,
  adversaries: { S4: { do: 'forge-ack' } },
  script: [
    ...hold(['S1', 'S2', 'S3'], ['C1']),
    ask('C1', invoke(putOp('x', 1))),
    wait(200),
    note('S4 has replied, nobody else'),
    release,
    wait(100),
    ask('C1', invoke(putOp('x', 2))),
    wait(100),
  ],
  ...mustComplete,
};

/**
 * Catches a client that awaits between checking a reply's timestamp and counting it, and so counts old replies for its
 * next request.
 */
const simultaneousReplies: Scenario = {
  name: 'all replies arrive at once at a client with a slow disk, which then sends its next request',
  situations: [
    inOrder(
      'C1 began its second request',
      { node: 'C1', event: { kind: 'client' } },
      { node: 'C1', event: { kind: 'client' } },
    ),
  ],
  servers: 4,
  clients: 1,
  script: [
    ...hold(allReplicas, ['C1']),
    ask('C1', invoke(putOp('x', 1))),
    untilExecuted(allReplicas, 1),
    wait(30),
    slowDisk('C1', 20),
    release,
    wait(50),
    ask('C1', invoke(putOp('x', 2))),
    wait(200),
  ],
};

test("never lets a client accept a Byzantine replica's false result", () =>
  runScenarios(
    [
      forgedReplyFirst,
      simultaneousReplies,
      faultyScenario(
        'S4',
        { do: 'forge-ack' },
        {
          ...mustComplete,
          name: 'four replicas; S4 immediately sends a forged reply to every request',
          network: { delayMsMin: 1, delayMsMax: 30 },
        },
      ),
      faultyScenario(
        'S4',
        { do: 'equivocate', to: ['C1', 'C2'] },
        { ...mustComplete, name: 'four replicas; S4 sends false results to clients' },
      ),
    ],
    2,
  ));
