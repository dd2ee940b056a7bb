import {
  ask,
  crash,
  heal,
  hold,
  inOrder,
  learns,
  note,
  onlyHears,
  outlastingRuns,
  paxosSpace,
  propose,
  release,
  restart,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  test,
  timeout,
  traces,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import { findCommonWait } from '#harness/unstable';
import type { Nack, NodeId } from '#tasks/task-11-paxos-prepare';
import { crashAcceptorAfterEachWrite, crashProposerAfterEachWrite } from './last-writes.ts';
import { sizes } from './sizes.ts';

const checkers = [
  'BALLOT-UNIQUE',
  'PAXOS-DUR',
  'PROMISE-MONO',
  'ONE-VALUE',
  'P2C',
  'AGREE',
] as const satisfies Simulated['checkers'];

const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
const connectProposers = (
  reachable: Readonly<Record<NodeId, readonly NodeId[]>>,
  acceptors: readonly NodeId[] = threeAcceptors,
): ScriptStep => onlyHears(acceptors, reachable);

/** Builds a scenario. By default it has three acceptors, and two proposers that retry automatically. */
function scripted(name: string, script: readonly ScriptStep[], overrides: Partial<Scenario> = {}): Scenario {
  return { name, servers: 3, clients: 2, script, ...overrides };
}

const manualRetry: Partial<Scenario> = { manualTimers: ['retry'] };

const runScenarios = (scenarios: readonly Scenario[], seeds = 2): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

/** Until step 6, an acceptor needn't persist its promise. So no acceptor may restart in these scenarios. */
const runWithoutDurability = (scenarios: readonly Scenario[]): Promise<void> =>
  simulateAll({ scenarios, checkers: checkers.filter((id) => id !== 'PAXOS-DUR'), seeds: 2 });

/** C1 crashes after emitting `afterEffects` effects, restarts, and proposes another value. */
function crashWhileProposing(afterEffects: number): Scenario {
  return scripted(
    `C1 gets a value to propose and crashes ${afterEffects} effects later`,
    [
      { do: 'crash', node: 'C1', afterEffects },
      ask('C1', propose('a')),
      wait(30),
      crash('C1'),
      restart('C1'),
      ask('C1', propose('b')),
      wait(200),
    ],
    manualRetry,
  );
}

const manyBallots = scripted(
  'C1 is cut off, is told to retry twice, crashes, and then gets another value to propose',
  [
    note('C1 hears nobody'),
    connectProposers({ C1: [] }),
    ask('C1', propose('a')),
    timeout('C1', 'retry'),
    timeout('C1', 'retry'),
    wait(30),
    crash('C1'),
    restart('C1'),
    heal,
    ask('C1', propose('b')),
    wait(30),
    timeout('C1', 'retry'),
    wait(50),
  ],
  manualRetry,
);

const rejectedThenCrashed = scripted(
  'C1 competes with C2, is told to retry, crashes, and then gets another value to propose',
  [
    ask('C2', propose('b')),
    learns('C2', 'b'),
    timeout('C2', 'retry'),
    ask('C1', propose('a')),
    wait(50),
    connectProposers({ C1: ['S1'] }),
    timeout('C1', 'retry'),
    wait(50),
    crash('C1'),
    restart('C1'),
    ask('C1', propose('c')),
    wait(50),
    heal,
    timeout('C1', 'retry'),
    wait(50),
  ],
  manualRetry,
);

/** Catches a nack handler that compares ballots before a write and acts on the stale result afterwards. */
const rejectedWhileWriting = scripted(
  'C1 competes with C2, is told to retry several times with a slow disk, crashes, and then gets another value to propose',
  [
    connectProposers({ C1: ['S1'], C2: ['S1'] }),
    ask('C2', propose('b')),
    wait(30),
    ...hold(['S1'], ['C1']),
    ask('C1', propose('a')),
    wait(30),
    { do: 'slow-disk', node: 'C1', byMs: 50 },
    release,
    wait(5),
    timeout('C1', 'retry'),
    timeout('C1', 'retry'),
    wait(200),
    timeout('C1', 'retry'),
    wait(100),
    crash('C1'),
    restart('C1'),
    ask('C1', propose('c')),
    wait(100),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        "S1 got C1's prepare after C2's, and before the retries",
        { node: 'S1', event: { from: 'C2', message: { type: 'prepare' } } },
        { node: 'S1', event: { from: 'C1', message: { type: 'prepare' } } },
        { node: 'C1', event: { name: 'retry' } },
      ),
    ],
  },
);

/** Catches code that records a new ballot only after a write, lowering lastBallot if a nack has raised it meanwhile. */
const rejectedWhileStartingBallot = scripted(
  'C1 has a slow disk, and gets a late reply between several retries; it crashes, and then gets another ' + 'value',
  [
    connectProposers({ C1: ['S1'], C2: ['S1'] }),
    ask('C2', propose('b')),
    ...[1, 2].flatMap(() => [wait(30), timeout('C2', 'retry')]),
    wait(30),
    ...hold(['S1'], ['C1']),
    ask('C1', propose('a')),
    wait(30),
    note('the refusal of S1 is the last that C1 hears'),
    { do: 'slow-disk', node: 'C1', byMs: 50 },
    timeout('C1', 'retry'),
    release,
    wait(15),
    connectProposers({ C1: [] }),
    timeout('C1', 'retry'),
    wait(55),
    timeout('C1', 'retry'),
    wait(400),
    crash('C1'),
    restart('C1'),
    ask('C1', propose('c')),
    ...[1, 2].flatMap(() => [wait(150), timeout('C1', 'retry')]),
    wait(150),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        'C1 retried during a write',
        { node: 'S1', event: { from: 'C1', message: { type: 'prepare' } } },
        { node: 'C1', event: { name: 'retry' }, isWriting: true },
      ),
    ],
  },
);

const simultaneousStart = scripted('C1 and C2 start at the same time', [
  ask('C1', propose('a')),
  ask('C2', propose('b')),
  wait(100),
]);

const proposerRestarts = scripted('C1 is cut off, crashes, and then proposes another value to all acceptors', [
  connectProposers({ C1: [] }),
  ask('C1', propose('a')),
  wait(30),
  crash('C1'),
  wait(30),
  restart('C1'),
  heal,
  ask('C1', propose('b')),
  learns('C1', 'b'),
]);

test('never reuses a ballot, even after a crash', async () => {
  await runWithoutDurability([
    simultaneousStart,
    ...[0, 1, 2, 3, 4, 5].map(crashWhileProposing),
    manyBallots,
    rejectedThenCrashed,
    rejectedWhileWriting,
    rejectedWhileStartingBallot,
    proposerRestarts,
  ]);
  await crashProposerAfterEachWrite(checkers.filter((id) => id !== 'PAXOS-DUR'));
});

/** S2 crashes `afterEffects` effects after C2 starts. It then receives C1's lower ballot. */
function crashWhilePromising(afterEffects: number): Scenario {
  return scripted(
    `S2 crashes ${afterEffects} effects after C2 gets a value to propose`,
    [
      note('C1 asks S1, S2 and S3, and what it sends to S2 is late'),
      ...hold(['C1'], ['S2']),
      connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
      ask('C1', propose('a')),
      wait(30),
      { do: 'crash', node: 'S2', afterEffects },
      ask('C2', propose('b')),
      wait(50),
      crash('S2'),
      restart('S2'),
      note('S2 is back, and hears what C1 had sent'),
      release,
      wait(50),
      timeout('C1', 'retry'),
      timeout('C2', 'retry'),
      wait(50),
    ],
    {
      ...manualRetry,
      situations: [
        inOrder(
          "S2 got C1's prepare after its crash",
          { node: 'S2', kind: 'crash' },
          { node: 'S2', event: { from: 'C1', message: { type: 'prepare' } } },
        ),
      ],
    },
  );
}

/** Two prepares reach S2 while its disk is busy. The second may have the lower ballot. */
function slowDisk(first: NodeId, second: NodeId, apartMs: number): Scenario {
  return scripted(
    `${first} and then ${second} get a value to propose; at first they reach only S2, whose disk is slow`,
    [
      { do: 'slow-disk', node: 'S2', byMs: 100 },
      ...hold(['C1', 'C2'], ['S1', 'S3']),
      ask(first, propose('a')),
      wait(apartMs),
      ask(second, propose('b')),
      wait(300),
      release,
      wait(300),
    ],
    {
      ...manualRetry,
      situations: [
        inOrder("a prepare arrived during S2's write", {
          node: 'S2',
          event: { message: { type: 'prepare' } },
          isWriting: true,
        }),
      ],
    },
  );
}

/** If prepares are queued, an accept can overtake one. The promise must then report the accepted value. */
const acceptWhileWriting = scripted(
  "S2 has a slow disk; C1 and then C2 get a value to propose, and S1's reply reaches C1 late",
  [
    { do: 'slow-disk', node: 'S2', byMs: 100 },
    connectProposers({ C1: threeAcceptors, C2: ['S2', 'S3'] }),
    ...hold(['S1'], ['C1']),
    ask('C1', propose('a')),
    wait(30),
    ask('C2', propose('b')),
    wait(30),
    release,
    wait(1000),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        "C1's accept request followed C2's prepare during S2's write",
        { node: 'S2', event: { from: 'C2', message: { type: 'prepare' } } },
        { node: 'S2', event: { from: 'C1', message: { type: 'accept' } }, isWriting: true },
      ),
    ],
  },
);

const acceptorRestarts = scripted('C1 proposes "a" to S1 and S2; S2 restarts, and C2 proposes "b" to S2 and S3', [
  connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
  ask('C1', propose('a')),
  learns('C1', 'a'),
  crash('S2'),
  restart('S2'),
  ask('C2', propose('b')),
  learns('C2', 'a'),
]);

test('keeps its promise despite crashes and slow disk writes', async () => {
  await runScenarios([
    ...[0, 1, 2, 3, 4].map(crashWhilePromising),
    slowDisk('C1', 'C2', 20),
    slowDisk('C2', 'C1', 20),
    slowDisk('C2', 'C1', 0),
    acceptWhileWriting,
    acceptorRestarts,
  ]);
  await crashAcceptorAfterEachWrite(checkers);
});

const withDuplicates: Partial<Scenario> = { ...manualRetry, network: { duplication: 1, lateMsMax: 10 } };

const duplicatePromise = scripted(
  'every message is duplicated, and at first C2 reaches only S3',
  [
    note('C1 has "a" chosen by S1 and S2'),
    connectProposers({ C1: ['S1', 'S2'] }),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    note('what C2 sends to S1 and S2 is late'),
    ...hold(['C2'], ['S1', 'S2']),
    ask('C2', propose('b')),
    wait(40),
    release,
    wait(40),
    timeout('C2', 'retry'),
    wait(40),
  ],
  {
    ...withDuplicates,
    situations: [
      inOrder(
        'a reply to C2 was duplicated before S1 got its prepare',
        { what: 'doubled', to: 'C2' },
        { node: 'S1', event: { from: 'C2', message: { type: 'prepare' } } },
      ),
    ],
  },
);

const duplicatePromisesOfFive: Scenario = {
  ...duplicatePromise,
  servers: 5,
  name: 'every message is duplicated, and at first C2 reaches only two of five acceptors',
  script: [
    connectProposers({ C1: ['S1', 'S2', 'S3'] }, [...threeAcceptors, 'S4', 'S5']),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    ...hold(['C2'], ['S1', 'S2', 'S3']),
    ask('C2', propose('b')),
    wait(40),
    release,
    wait(40),
    timeout('C2', 'retry'),
    wait(40),
  ],
};

const latePromise = scripted(
  "the replies to C1's first attempt arrive after its retry",
  [
    note('the answers of S2 and S3 to C1 are held back'),
    ...hold(['S2', 'S3'], ['C1']),
    connectProposers({ C1: threeAcceptors }),
    ask('C1', propose('a')),
    wait(30),
    note('C1 tries again; only S1 hears of that'),
    connectProposers({ C1: ['S1'] }),
    timeout('C1', 'retry'),
    wait(30),
    connectProposers({ C1: threeAcceptors }),
    release,
    wait(30),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        "S2's reply arrived after the retry",
        { what: 'held', from: 'S2', to: 'C1' },
        { node: 'C1', event: { name: 'retry' } },
        { node: 'C1', event: { from: 'S2' } },
      ),
    ],
  },
);

const latePromiseWhileWriting = scripted(
  "C1 has a slow disk, and S2's reply to its first attempt arrives just after a retry",
  [
    note('the answer of S2 to C1 is held back, and then the disk of C1 is slow'),
    connectProposers({ C1: ['S1', 'S2'] }),
    ...hold(['S2'], ['C1']),
    ask('C1', propose('a')),
    wait(30),
    { do: 'slow-disk', node: 'C1', byMs: 100 },
    timeout('C1', 'retry'),
    wait(20),
    release,
    wait(30),
    note('only S1 hears of the next ballot'),
    connectProposers({ C1: ['S1'] }),
    wait(300),
  ],
  {
    ...manualRetry,
    situations: [
      inOrder(
        "S2's reply arrived during the write for the retry",
        { node: 'C1', event: { name: 'retry' } },
        { node: 'C1', event: { from: 'S2' }, isWriting: true },
      ),
    ],
  },
);

const evenSplit: Scenario = {
  ...scripted(
    'with four acceptors, C1 reaches only S1 and S2, and C2 reaches only S3 and S4',
    [
      connectProposers({ C1: ['S1', 'S2'], C2: ['S3', 'S4'] }, [...threeAcceptors, 'S4']),
      ask('C1', propose('a')),
      ask('C2', propose('b')),
      wait(60),
      heal,
      timeout('C1', 'retry'),
      wait(60),
      timeout('C2', 'retry'),
      wait(60),
    ],
    manualRetry,
  ),
  servers: 4,
};

/** C2's majority contains only one acceptor that holds the chosen value. */
const chosenValueAtOneAcceptor = scripted(
  'C1 proposes "a" to S1 and S2; then C2 proposes "b" to S2 and S3',
  [
    connectProposers({ C1: ['S1', 'S2'], C2: ['S2', 'S3'] }),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    ask('C2', propose('b')),
    wait(60),
    timeout('C2', 'retry'),
    wait(60),
    timeout('C2', 'retry'),
    wait(60),
  ],
  {
    ...manualRetry,
    situations: [inOrder('C2 reached phase 2', { node: 'C2', departure: { message: { type: 'accept' } } })],
  },
);

/**
 * The second request starts no ballot, because a value is already chosen. It does change `proposal`, which must not
 * affect the existing ballot.
 */
const secondProposal = scripted(
  'C1 is asked to propose "a" and later "b"; duplicates of all messages arrive late',
  [
    connectProposers({ C1: ['S1', 'S2'] }),
    ask('C1', propose('a')),
    learns('C1', 'a'),
    ask('C1', propose('b')),
    wait(400),
  ],
  { ...manualRetry, network: { duplication: 1, lateMsMax: 300 } },
);

const initiallyIsolated = scripted('C1 reaches no acceptor at first, and then the partition heals', [
  connectProposers({ C1: [] }),
  ask('C1', propose('a')),
  wait(700),
  heal,
  learns('C1', 'a'),
]);

/** C1 must find a ballot above the many ballots that the acceptors promised to C2 before C2 crashed. */
const competitorCrashed = scripted('C2 is told to retry many times, and crashes; then C1 proposes', [
  note('the acceptors promise one ballot after the other to C2, and none of the promises arrives'),
  ...hold(threeAcceptors, ['C2']),
  ask('C2', propose('b')),
  wait(20),
  ...Array.from({ length: 12 }, () => [timeout('C2', 'retry'), wait(20)]).flat(),
  crash('C2'),
  ask('C1', propose('a')),
  learns('C1', 'a'),
]);

const acceptRequestsLost = scripted(
  'C1 gets its promises, but its next messages are lost; then the network heals',
  [
    ...hold(threeAcceptors, ['C1']),
    ask('C1', propose('a')),
    wait(30),
    { do: 'cut', links: threeAcceptors.map((to) => ['C1', to] as const) },
    release,
    wait(50),
    heal,
    learns('C1', 'a'),
  ],
  { situations: [inOrder('an accept request was lost', { what: 'cut', from: 'C1', message: 'accept' })] },
);

/** Neither the promises nor the nacks for C1's first ballot make a majority. */
const splitReplies = scripted("S1 is down, and only S2 has promised C2's ballot; C2 crashes, and then C1 proposes", [
  crash('S1'),
  connectProposers({ C1: threeAcceptors, C2: ['S2'] }),
  ask('C2', propose('b')),
  wait(50),
  crash('C2'),
  ask('C1', propose('a')),
  learns('C1', 'a'),
]);

test('retries until a majority promises, and never replaces a chosen value', () =>
  runWithoutDurability([
    duplicatePromise,
    duplicatePromisesOfFive,
    latePromise,
    latePromiseWhileWriting,
    evenSplit,
    chosenValueAtOneAcceptor,
    secondProposal,
    initiallyIsolated,
    acceptRequestsLost,
    competitorCrashed,
    splitReplies,
  ]));

const singleProposer = scripted('C1 is the only proposer', [ask('C1', propose('a')), learns('C1', 'a')]);

const oneAcceptorDown = scripted('S3 is down', [crash('S3'), ask('C1', propose('a')), learns('C1', 'a')]);

const bothLearn = scripted(
  'C1 and C2 start at the same time, and both must learn the chosen value',
  [ask('C1', propose('a')), ask('C2', propose('b'))],
  { settleWithinMs: 10_000, mustAnswer: true },
);

const simultaneousProposals = Array.from({ length: 22 }, (_, i) => ask(`C${i + 10}`, propose(i)));

/**
 * All proposer names have two digits, so every solution orders their ballots in the same way. The acceptor then rejects
 * all proposers but the last in phase 2.
 */
const simultaneousRejections = scripted(
  'C10 to C31 start at the same time, and all messages have the same delay',
  [...simultaneousProposals, wait(600)],
  { servers: 1, clients: 31, network: { delayMsMin: 5, delayMsMax: 5 }, disk: { writeMsMin: 0, writeMsMax: 0 } },
);

/** Far longer than any wait. Time in which nothing happens costs nothing to simulate. */
const RETRY_MS_MAX = 3_600_000;
/** Keeps a solution that polls while it waits below the limits of a run. */
const RETRY_EVENTS_MAX = 10_000;

/** Lasts until the first rejected proposer retries, however long it waits. Those with the same wait retry with it. */
const rejectionsUntilRetry: Scenario = {
  ...simultaneousRejections,
  name: 'C10 to C31 start at the same time, and the run lasts until a rejected proposer retries',
  script: simultaneousProposals,
  *reactions({ events }) {
    const rejected = new Set<NodeId>();
    let next = 0;
    const isReached = (): boolean => {
      for (let event = events[next]; event; event = events[++next]) {
        if (event.kind !== 'leave') continue;
        const { node, departure } = event;
        if (departure.kind === 'reply' && (departure.reply as Nack | undefined)?.type === 'nack')
          rejected.add(departure.to);
        if (departure.kind === 'send' && departure.message.type === 'prepare' && rejected.has(node)) return true;
      }
      return next >= RETRY_EVENTS_MAX;
    };
    yield { do: 'await', isReached, withinMs: RETRY_MS_MAX };
    yield wait(1);
  },
};

/**
 * C2 starts half a wait after C1. A round trip takes a little longer than that, so each prepare arrives just before the
 * rival's accept request.
 */
function duelOf(waitMs: number): Scenario {
  const delayMs = Math.round(0.28 * waitMs);
  return scripted(
    `C1 and C2 compete on a slow network, where every message takes ${delayMs} ms`,
    [ask('C1', propose('a')), wait(Math.round(waitMs / 2)), ask('C2', propose('b')), wait(4 * waitMs)],
    { network: { delayMsMin: delayMs, delayMsMax: delayMs }, disk: { writeMsMin: 0, writeMsMax: 0 } },
  );
}

/**
 * Two random waits can be equal by chance, so the verdict comes from many proposers. Their run is hard to follow. Code
 * that fails it is therefore shown a duel of two, unless its timers avoid that duel.
 */
async function expectRandomWaits(scenario: Scenario): Promise<void> {
  const runs = await traces({ scenario, checkers: [], seeds: 1 });
  const waitMs = runs.map(findCommonWait).find((ms) => ms !== undefined);
  if (waitMs === undefined) return;
  await simulate({ scenario: duelOf(waitMs), checkers: ['DUEL'], seeds: 1 });
  await simulate({ scenario, checkers: ['RANDOM-WAIT'], seeds: 1 });
}

test('gets a value chosen despite rejections and lost messages', async () => {
  await runScenarios([singleProposer, oneAcceptorDown, initiallyIsolated, competitorCrashed, bothLearn]);
  await expectRandomWaits(simultaneousRejections);
  await expectRandomWaits(rejectionsUntilRetry);
  await simulateAll(sizedRuns(sizes));
});

test('chooses one value despite crashes, lost messages and other proposers', async () => {
  const randomFaults: Omit<Scenario, 'name' | 'servers'> = {
    clients: 2,
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 200 },
    faults: { kinds: ['crash', 'crash', 'client-crash', 'pause', 'slow-disk'], episodes: 5, forMs: 1500 },
    workload: { everyMs: 150, command: (count) => propose(count % 5 === 0 ? null : count) },
    settleWithinMs: 10_000,
    mustAnswer: true,
  };
  await simulate({
    scenario: { ...randomFaults, servers: 3, name: 'three acceptors and two proposers with random faults' },
    checkers,
    seeds: 15,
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
  await simulate(
    simulationOf(paxosSpace, {
      servers: 1,
      faults: ['reboot', 'client-crash', 'retry'],
      levels: ['slow disks', 'constant faults', 'competing requests', 'edge values'],
    }),
  );
  await simulateAll(outlastingRuns(paxosSpace));
});
