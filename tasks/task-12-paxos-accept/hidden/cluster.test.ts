import {
  ask,
  crash,
  crashesAfterWrites,
  heal,
  hold,
  inOrder,
  learns,
  note,
  onlyHears,
  outlastingRuns,
  paxosRules,
  paxosSpace,
  propose,
  release,
  restart,
  sample,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  test,
  timeout,
  traces,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { Ballot, NodeId, Plain } from '#tasks/task-12-paxos-accept';
import { ballotFormats, learnerTarget } from './fuzz.ts';
import { sizes } from './sizes.ts';

const { until } = stepsWithin(5000);

const checkers = ['PAXOS-DUR', 'PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'] as const satisfies Simulated['checkers'];

const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
const fiveAcceptors: readonly NodeId[] = [...threeAcceptors, 'S4', 'S5'];

/** A ballot in the format of task 11's reference. */
const ballot = (round: number, id: NodeId): Ballot => ({ round, id });

const connectProposers = (
  reachable: Readonly<Record<NodeId, readonly NodeId[]>>,
  acceptors: readonly NodeId[] = threeAcceptors,
): ScriptStep => onlyHears(acceptors, reachable);
/** Cuts the proposer's outgoing links to all acceptors but one. Incoming links are open. */
const sendOnlyTo = (from: NodeId, recipient: NodeId, acceptors: readonly NodeId[] = threeAcceptors): ScriptStep => ({
  do: 'cut',
  links: acceptors.filter((to) => to !== recipient).map((to) => [from, to] as const),
});

function scripted(name: string, script: readonly ScriptStep[], overrides: Partial<Scenario> = {}): Scenario {
  return { name, servers: 3, clients: 3, script, ...overrides };
}

const manualRetry: Partial<Scenario> = { manualTimers: ['retry'] };

const runScenarios = (scenarios: readonly Scenario[], seeds = 2): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

// A chosen value never changes.

const chosenByMajority = (value: Plain): Scenario =>
  scripted(
    `C1 proposes ${JSON.stringify(value)} to S1 and S2; then C2 is asked to propose "b"`,
    [
      connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
      ask('C1', propose(value)),
      learns('C1', value),
      ask('C2', propose('b')),
      learns('C2', value),
      heal,
      ask('C3', propose('c')),
      learns('C3', value),
    ],
    manualRetry,
  );

/** C1 crashes before it learns that "a" is chosen. */
const chosenButNotLearned = scripted('C1 proposes "a", and crashes as soon as S1 and S2 have accepted it', [
  connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
  ask('C1', propose('a')),
  until(
    ['S1', 'S2'].map((node) => ({ node, field: 'acceptedV', is: 'a' })),
    'S1 and S2 must accept "a", the only value that C1 was asked to propose',
    paxosRules.acceptance,
  ),
  crash('C1'),
  ask('C2', propose('b')),
  learns('C2', 'a'),
]);

const chosenByThreeOfFive = scripted(
  'with five acceptors, C1 proposes "a" to S1, S2 and S3; C2 reaches only S3, S4 and S5',
  [
    connectProposers({ C1: ['S1', 'S2', 'S3'], C2: ['S3', 'S4', 'S5'] }, fiveAcceptors),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    ask('C2', propose('b')),
    learns('C2', 'a'),
  ],
  { ...manualRetry, servers: 5 },
);

test('keeps a chosen value when another proposer starts a ballot', () =>
  runScenarios([...['a', 0, '', false, null].map(chosenByMajority), chosenButNotLearned, chosenByThreeOfFive]));

// Three ballots.

/**
 * The acceptors in `lowBallotVoters` accepted "a" in ballot 1, and the others chose "b" in ballot 2. C3 gets promises
 * from `reachable`. The promise from `delayed` arrives last.
 */
function thirdBallot(
  servers: readonly NodeId[],
  lowBallotVoters: readonly NodeId[],
  reachable: readonly NodeId[],
  delayed: NodeId,
): Scenario {
  const [lower, higher] = [ballot(1, 'C1'), ballot(2, 'C2')];
  const acceptorState = (id: NodeId): Record<string, unknown> =>
    lowBallotVoters.includes(id)
      ? { promised: lower, acceptedN: lower, acceptedV: 'a' }
      : { promised: higher, acceptedN: higher, acceptedV: 'b' };
  return {
    ...manualRetry,
    name:
      `${lowBallotVoters.join(' and ')} accepted "a" under ballot 1, and the others accepted "b" under ballot 2; C3 reaches ` +
      `${reachable.join(', ')}, and the promise from ${delayed} arrives last`,
    servers: servers.length,
    clients: 3,
    start: { ...Object.fromEntries(servers.map((id) => [id, acceptorState(id)])), C3: { lastBallot: ballot(2, 'C2') } },
    script: [
      connectProposers({ C3: reachable }, servers),
      ...hold([delayed], ['C3']),
      ask('C3', propose('c')),
      wait(30),
      release,
      learns('C3', 'b'),
    ],
  };
}

/** S1 accepts ballot 1.C2 without having seen its prepare. A delayed accept request for ballot 1.C1 follows. */
const lateAccept: Scenario = scripted(
  'an accept request for a lower ballot arrives late',
  [
    note('C1 has promises of S1 and S2; its accept requests are under way'),
    note('C2 hears S2 and S3; the promise of S3 is late'),
    ...hold(['S3'], ['C2']),
    connectProposers({ C2: ['S2', 'S3'] }),
    ask('C2', propose('b')),
    wait(30),
    connectProposers({ C2: ['S1', 'S3'] }),
    release,
    wait(30),
    note('what C1 had sent to S1 arrives'),
    {
      do: 'inject',
      from: 'C1',
      to: 'S1',
      message: { type: 'accept', n: ballot(1, 'C1'), v: 'a' } as { type: 'accept' },
    },
    wait(30),
    note('C3 hears S1 and S2'),
    connectProposers({ C3: ['S1', 'S2'] }),
    ask('C3', propose('c')),
    wait(60),
    timeout('C3', 'retry'),
    wait(60),
  ],
  {
    ...manualRetry,
    start: {
      S1: { promised: ballot(1, 'C1') },
      S2: { promised: ballot(1, 'C1') },
      C1: { lastBallot: ballot(1, 'C1') },
    },
    situations: [
      inOrder(
        "C2 reached phase 2 before C1's accept request arrived, and C3 afterwards",
        { node: 'C2', departure: { message: { type: 'accept' } } },
        { node: 'S1', event: { from: 'C1', message: { type: 'accept' } } },
        { node: 'C3', departure: { message: { type: 'accept' } } },
      ),
    ],
  },
);

test("proposes the highest ballot's value if promises report several values", () =>
  runScenarios([
    thirdBallot(threeAcceptors, ['S1'], ['S1', 'S2'], 'S1'),
    thirdBallot(threeAcceptors, ['S1'], ['S1', 'S2'], 'S2'),
    thirdBallot(threeAcceptors, ['S3'], ['S2', 'S3'], 'S2'),
    thirdBallot(threeAcceptors, ['S3'], ['S2', 'S3'], 'S3'),
    thirdBallot(fiveAcceptors, ['S1', 'S2'], ['S1', 'S2', 'S3'], 'S3'),
    thirdBallot(fiveAcceptors, ['S4', 'S5'], ['S3', 'S4', 'S5'], 'S5'),
    thirdBallot(fiveAcceptors, ['S1', 'S5'], ['S1', 'S3', 'S5'], 'S1'),
    lateAccept,
  ]));

// Learning.

/** The proposer gets promises from both `promisers`, but its accept request reaches only `recipient`. */
function acceptedByOne(
  proposer: NodeId,
  startStep: ScriptStep,
  promisers: readonly [NodeId, NodeId],
  recipient: NodeId,
): readonly ScriptStep[] {
  return [
    note(`${promisers.join(' and ')} promise; then what ${proposer} sends reaches ${recipient} alone`),
    ...hold(promisers, [proposer]),
    connectProposers({ [proposer]: promisers }),
    startStep,
    wait(30),
    sendOnlyTo(proposer, recipient),
    release,
    wait(30),
  ];
}

const acrossBallots = scripted(
  'C1 proposes "v" twice, and reaches first S1 and then S2; in between, C2 proposes "w" and reaches S3',
  [
    ...acceptedByOne('C1', ask('C1', propose('v')), ['S1', 'S2'], 'S1'),
    ...acceptedByOne('C2', ask('C2', propose('w')), ['S2', 'S3'], 'S3'),
    ...acceptedByOne('C1', timeout('C1', 'retry'), ['S1', 'S2'], 'S2'),
    note('C3 hears S1 and S3'),
    // C1 stays partitioned from S3, because a late accept request would legitimately replace "w" there.
    connectProposers({ C1: ['S1', 'S2'], C3: ['S1', 'S3'] }),
    ask('C3', propose('x')),
    learns('C3', 'w'),
    heal,
    ask('C2', propose('y')),
    timeout('C2', 'retry'),
    wait(60),
    timeout('C2', 'retry'),
    learns('C2', 'w'),
  ],
  {
    ...manualRetry,
    start: { C3: { lastBallot: ballot(5, 'C1') } },
    situations: [
      inOrder(
        'S1, S3 and S2 accepted "v", "w" and "v"',
        { node: 'S1', after: { acceptedV: 'v' } },
        { node: 'S3', after: { acceptedV: 'w' } },
        { node: 'S2', after: { acceptedV: 'v' } },
      ),
    ],
  },
);

const duplicateAcceptance = scripted(
  "every message is duplicated, and C1's accept requests reach only S1",
  [
    ...acceptedByOne('C1', ask('C1', propose('a')), ['S1', 'S2'], 'S1'),
    connectProposers({ C2: ['S2', 'S3'] }),
    ask('C2', propose('b')),
    wait(60),
    timeout('C2', 'retry'),
    wait(60),
  ],
  {
    ...manualRetry,
    network: { duplication: 1, lateMsMax: 10 },
    situations: [
      inOrder(
        "S1's acceptance was duplicated",
        { node: 'S1', after: { acceptedV: 'a' } },
        { what: 'doubled', from: 'S1', to: 'C1' },
      ),
    ],
  },
);

const acceptedByTwoOfFour = scripted(
  "C1's prepares reach all four acceptors, but its accept requests reach only S1 and S2",
  [
    ...hold(['S3', 'S4'], ['C1']),
    ask('C1', propose('a')),
    wait(30),
    {
      do: 'cut',
      links: [
        ['C1', 'S3'],
        ['C1', 'S4'],
      ],
    },
    release,
    wait(60),
  ],
  {
    ...manualRetry,
    servers: 4,
    situations: [inOrder('S2 accepted the value', { node: 'S2', after: { acceptedV: 'a' } })],
  },
);

/** A reply must count for the ballot of its request, even if the proposer has started another ballot since. */
const lateAcceptance = scripted(
  "C1's accept requests reach only S1 in its first ballot, and only S2 in its second; the replies arrive late",
  [
    note('S1 and S2 promise; C1 asks S1 alone to accept "v", and the answer is late'),
    ...hold(['S1', 'S2'], ['C1']),
    connectProposers({ C1: ['S1', 'S2'] }),
    ask('C1', propose('v')),
    wait(30),
    sendOnlyTo('C1', 'S1'),
    release,
    ...hold(['S1', 'S2', 'S3'], ['C1']),
    wait(30),
    note('C1 tries again; S2 and S3 promise, and S2 alone is asked to accept'),
    connectProposers({ C1: ['S2', 'S3'] }),
    timeout('C1', 'retry'),
    wait(30),
    sendOnlyTo('C1', 'S2'),
    release,
    wait(60),
    heal,
    timeout('C1', 'retry'),
    learns('C1', 'v'),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        "S1's acceptance arrived after the retry",
        { node: 'S1', after: { acceptedV: 'v' } },
        { node: 'C1', event: { name: 'retry' } },
        { node: 'C1', event: { from: 'S1' } },
        { node: 'S2', after: { acceptedV: 'v' } },
        { node: 'C1', event: { name: 'retry' } },
      ),
    ],
  },
);

test('does not learn a value before it is chosen', () =>
  runScenarios([acrossBallots, duplicateAcceptance, acceptedByTwoOfFour, lateAcceptance]));

// Persistence.

/** S2 crashes `afterEffects` effects after C1 starts. C2 then proposes to S2 and S3. */
function crashWhileAccepting(afterEffects: number): Scenario {
  return scripted(
    `S2 crashes ${afterEffects} effects after C1 starts its ballot`,
    [
      connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
      { do: 'crash', node: 'S2', afterEffects },
      ask('C1', propose('a')),
      wait(60),
      crash('S2'),
      restart('S2'),
      ask('C2', propose('b')),
      wait(60),
      timeout('C2', 'retry'),
      wait(60),
      timeout('C1', 'retry'),
      wait(60),
    ],
    manualRetry,
  );
}

/** S2 receives a prepare while it is writing an accepted value. */
const promiseWhileWriting = (afterMs: number): Scenario =>
  scripted(
    `S2 has a slow disk, and C2 sends it a prepare ${afterMs} ms after C1 starts`,
    [
      connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
      slowDisk('S2', 100),
      ask('C1', propose('a')),
      wait(afterMs),
      ask('C2', propose('b')),
      wait(600),
      timeout('C2', 'retry'),
      wait(600),
      timeout('C2', 'retry'),
      wait(600),
    ],
    {
      ...manualRetry,
      situations: [
        inOrder("C2's prepare arrived during S2's write", {
          node: 'S2',
          event: { from: 'C2', message: { type: 'prepare' } },
          isWriting: true,
        }),
      ],
    },
  );

/**
 * S1 has promised 1.C1 and accepts 1.C2 without a prepare. That implies a promise for 1.C2, which must survive the
 * crash.
 */
const promisedByAccepting = scripted(
  'S1 gets an accept request for a ballot that it had not promised, crashes, and then gets one for a lower ballot',
  [
    {
      do: 'inject',
      from: 'C2',
      to: 'S1',
      message: { type: 'accept', n: ballot(1, 'C2'), v: 'b' } as { type: 'accept' },
    },
    wait(30),
    crash('S1'),
    restart('S1'),
    note('what C1 had sent to S1 arrives'),
    {
      do: 'inject',
      from: 'C1',
      to: 'S1',
      message: { type: 'accept', n: ballot(1, 'C1'), v: 'a' } as { type: 'accept' },
    },
    wait(30),
    note('"b" is chosen by S1 and S3; C3 hears S1 and S2'),
    connectProposers({ C3: ['S1', 'S2'] }),
    ask('C3', propose('c')),
    learns('C3', 'b'),
  ],
  {
    ...manualRetry,
    start: {
      S1: { promised: ballot(1, 'C1') },
      S2: { promised: ballot(1, 'C2') },
      S3: { promised: ballot(1, 'C2'), acceptedN: ballot(1, 'C2'), acceptedV: 'b' },
      C3: { lastBallot: ballot(1, 'C2') },
    },
  },
);

/** Catches code that awaits a lock or a write before accepting, and promises a higher ballot while it waits. */
const promiseWhileWaiting = scripted(
  'S1 has a slow disk; it gets accept requests for two ballots that it had not promised, and then a prepare ' +
    'for a third',
  [
    slowDisk('S1', 100),
    {
      do: 'inject',
      from: 'C1',
      to: 'S1',
      message: { type: 'accept', n: ballot(1, 'C1'), v: 'a' } as { type: 'accept' },
    },
    wait(15),
    {
      do: 'inject',
      from: 'C2',
      to: 'S1',
      message: { type: 'accept', n: ballot(1, 'C2'), v: 'b' } as { type: 'accept' },
    },
    wait(15),
    note('S1 is still writing; C3 hears S1 and S2'),
    connectProposers({ C3: ['S1', 'S2'] }),
    ask('C3', propose('c')),
    wait(1000),
  ],
  {
    ...manualRetry,
    start: {
      S2: { promised: ballot(1, 'C2') },
      S3: { promised: ballot(1, 'C2'), acceptedN: ballot(1, 'C2'), acceptedV: 'b' },
      C3: { lastBallot: ballot(1, 'C2') },
    },
    situations: [
      inOrder("C3's prepare arrived during S1's write", {
        node: 'S1',
        event: { from: 'C3', message: { type: 'prepare' } },
        isWriting: true,
      }),
    ],
  },
);

/**
 * S2 replaces its vote for "a", which was never chosen. A write that pairs the new ballot with the old value would make
 * the next proposer choose "a".
 */
const replacedVote = scripted(
  'S1 and S3 have accepted "b", and S2 an older "a"; C3 proposes to S2 and S3',
  [connectProposers({ C3: ['S2', 'S3'] }), ask('C3', propose('c')), learns('C3', 'b')],
  {
    start: {
      S1: { promised: ballot(2, 'C2'), acceptedN: ballot(2, 'C2'), acceptedV: 'b' },
      S2: { promised: ballot(1, 'C1'), acceptedN: ballot(1, 'C1'), acceptedV: 'a' },
      S3: { promised: ballot(2, 'C2'), acceptedN: ballot(2, 'C2'), acceptedV: 'b' },
      C1: { lastBallot: ballot(3, 'C3') },
      C3: { lastBallot: ballot(2, 'C2') },
    },
  },
);

async function crashAfterEachWrite(): Promise<void> {
  const runs = await traces({ scenario: replacedVote, checkers, seeds: 1 });
  const recovery = (): readonly ScriptStep[] => [
    crash('C3'),
    connectProposers({ C1: ['S1', 'S2'] }),
    ask('C1', propose('d')),
    learns('C1', 'b'),
  ];
  await runScenarios(crashesAfterWrites(replacedVote, runs, { node: 'S2', recovery }), 1);
}

test('keeps accepted values despite crashes and slow disk writes', async () => {
  await runScenarios([
    promisedByAccepting,
    promiseWhileWaiting,
    ...[0, 1, 2, 3, 4, 5].map(crashWhileAccepting),
    ...[20, 130, 160].map(promiseWhileWriting),
  ]);
  await crashAfterEachWrite();
});

// Progress.

const singleProposer = scripted('C1 is the only proposer', [ask('C1', propose('a')), learns('C1', 'a')]);
const oneAcceptorDown = scripted('S3 is down', [crash('S3'), ask('C1', propose('a')), learns('C1', 'a')]);
const twoAcceptorsDown = scripted(
  'two of five acceptors, S1 and S5, are down',
  [crash('S1'), crash('S5'), ask('C1', propose('a')), learns('C1', 'a')],
  { servers: 5 },
);
const missedPrepare = scripted('S3 misses the prepare, but is needed for a majority in phase 2', [
  ...hold(['C1'], ['S3']),
  ...hold(['S2'], ['C1']),
  ask('C1', propose('a')),
  wait(20),
  note('S1 and S2 have promised; now S2 is gone, and S3 is there'),
  connectProposers({ C1: ['S1', 'S2'] }),
  release,
  wait(5),
  crash('S2'),
  heal,
  learns('C1', 'a'),
]);
const allLearn = scripted(
  'three proposers start at the same time, and all must learn the chosen value',
  [ask('C1', propose('a')), ask('C2', propose('b')), ask('C3', propose(null))],
  { settleWithinMs: 15_000, mustAnswer: true },
);

test('gets a value chosen, and every proposer learns it', async () => {
  await runScenarios([singleProposer, oneAcceptorDown, twoAcceptorsDown, missedPrepare, allLearn]);
  await simulateAll(sizedRuns(sizes));
});

/** Catches code that awaits a write before sending accept requests, while the next ballot starts. */
const retryDuringWrite = (afterMs: number): Scenario =>
  scripted(
    `C1 has a slow disk, and starts a new ballot ${afterMs} ms after its first`,
    [
      slowDisk('C1', 100),
      ask('C1', propose('a')),
      wait(afterMs),
      timeout('C1', 'retry'),
      wait(600),
      timeout('C1', 'retry'),
      learns('C1', 'a'),
    ],
    manualRetry,
  );

/**
 * Catches code that resends its accept requests after a timeout, but uses its current ballot. That ballot may have no
 * promises yet.
 */
const lateResend = scripted(
  "C1's accept requests are lost, and so are the prepares of its next ballot; then the network heals",
  [
    ...hold(threeAcceptors, ['C1']),
    ask('C1', propose('a')),
    wait(30),
    { do: 'cut', links: threeAcceptors.map((to) => ['C1', to] as const) },
    release,
    wait(10),
    timeout('C1', 'retry'),
    wait(20),
    heal,
    wait(5000),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        'an accept request and then a prepare were lost',
        { what: 'cut', message: 'accept' },
        { what: 'cut', message: 'prepare' },
      ),
    ],
  },
);

test('chooses one value despite crashes, lost messages and other proposers', async () => {
  await runScenarios([130, 160, 190].map(retryDuringWrite));
  await runScenarios([lateResend], 1);
  const values: readonly Plain[] = ['a', 0, null, 'b', '', false];
  const randomFaults: Omit<Scenario, 'name' | 'servers'> = {
    clients: 2,
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 200 },
    faults: { kinds: ['crash', 'crash', 'client-crash', 'pause', 'slow-disk'], episodes: 5, forMs: 1500 },
    workload: { everyMs: 150, command: (count) => propose(values[count % values.length]) },
    settleWithinMs: 15_000,
    mustAnswer: true,
  };
  await simulate({
    scenario: { ...randomFaults, servers: 3, name: 'three acceptors and two proposers with random faults' },
    checkers,
    seeds: 25,
  });
  await simulate({
    scenario: {
      ...randomFaults,
      servers: 5,
      clients: 3,
      name: 'five acceptors and three proposers with random faults',
    },
    checkers,
    seeds: 6,
  });
  await simulateAll({ scenarios: writesOvertaken('retry', propose), checkers, seeds: 8 });
  await sample(learnerTarget(ballotFormats), 30);
  await simulate(
    simulationOf(paxosSpace, {
      servers: 1,
      faults: ['reboot', 'client-crash', 'retry'],
      levels: ['slow disks', 'constant faults', 'competing requests', 'edge values'],
    }),
  );
  await simulateAll(outlastingRuns(paxosSpace));
});
