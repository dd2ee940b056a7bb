import {
  crash,
  expect,
  heal,
  hold,
  inOrder,
  note,
  outlastingRuns,
  release,
  restart,
  sample,
  say,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  startWith,
  stepsWithin,
  tendermintRules,
  tendermintSpace,
  test,
  timersOf,
  timeUp,
  votesOn,
  wait,
  wrong,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { NodeId, Plain, Signed, Step, TendermintMessage } from '#tasks/task-20-tendermint';
import {
  timeoutOnOwnVotesAfterRestart,
  timeoutsAfterRestart,
  timeoutsInEveryRound,
  timeoutsOnOwnVotes,
  timeoutsWithValidRound,
} from './due-timeouts.ts';
import { restarts, validatorInputs } from './fuzz.ts';
import { crashAfterEachWrite } from './last-writes.ts';
import { roundsAfterDecision } from './late-events.ts';
import { crashes, receives, receivesWhileWriting, sends, timerFires } from './milestones.ts';
import { amongPuppets, deliver, untilTimeout } from './puppets.ts';
import { sizes } from './sizes.ts';

const { until } = stepsWithin(5000);

const checkers = ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'] as const satisfies Simulated['checkers'];
const checkersWithoutLocks = ['TM-NO-EQUIV', 'QUORUM'] as const satisfies Simulated['checkers'];

type Adversaries = NonNullable<Scenario['adversaries']>;
type Behaviour = Adversaries[NodeId];

const runScenarios = (scenarios: readonly Scenario[], seeds: number): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

/** Returns the settings for deciding two heights on a network that reorders and duplicates messages. */
const twoHeights = (servers = 4, powers?: readonly number[]): Pick<Scenario, 'servers' | 'start' | 'network'> => ({
  servers,
  start: startWith(servers, { lastHeight: 2, gossip: true, ...(powers && { powers }) }),
  network: { duplication: 0.1, late: 0.1, lateMsMax: 60 },
});

const mustComplete: Partial<Scenario> = { settleWithinMs: 30_000 };

const behaviourDescriptions: Readonly<Record<Behaviour['do'], string>> = {
  'silent': 'is silent',
  'selective': 'sends to only one validator',
  'delay': 'is slow',
  'equivocate': 'equivocates',
  'forge-ack': 'forges acknowledgements',
  'double-vote': 'votes for every proposal',
  'impersonate': "votes under other validators' names",
  'bit-flip': 'flips a bit in every message',
  'replay': "replays its own and other validators' messages",
  'puppet': 'is controlled by an attacker',
};

const withFaultyValidator = (node: NodeId, behaviour: Behaviour): Scenario => ({
  ...twoHeights(),
  ...mustComplete,
  name: `four validators; ${node} ${behaviourDescriptions[behaviour.do]}`,
  adversaries: { [node]: behaviour },
});

test('decides several heights in a row despite faulty validators', async () => {
  await runScenarios(
    [
      ...slowDiskScenarios,
      roundEndsDuringWrite,
      { ...twoHeights(), ...mustComplete, name: 'four validators' },
      { ...twoHeights(4, [1, 5, 1, 5]), ...mustComplete, name: 'four validators with different voting power' },
      withFaultyValidator('S1', { do: 'silent' }),
      withFaultyValidator('S1', { do: 'selective', to: ['S2'] }),
      withFaultyValidator('S2', { do: 'delay', byMs: 150 }),
      withFaultyValidator('S1', { do: 'equivocate', to: ['S2'] }),
      withFaultyValidator('S1', { do: 'equivocate', to: ['S2', 'S3'] }),
      withFaultyValidator('S2', { do: 'double-vote' }),
      withFaultyValidator('S4', { do: 'forge-ack' }),
      withFaultyValidator('S1', { do: 'bit-flip' }),
      withFaultyValidator('S3', { do: 'replay' }),
      {
        ...twoHeights(7),
        ...mustComplete,
        name: 'seven validators; S1 equivocates, and S2 is silent',
        adversaries: { S1: { do: 'equivocate', to: ['S3', 'S4', 'S5'] }, S2: { do: 'silent' } },
      },
    ],
    1,
  );
  await simulate(simulationOf(tendermintSpace, { servers: 3, levels: ['a second turn for the first proposer'] }));
  await sample(validatorInputs, 10);
  await runScenarios(misleadingValidRounds, 2);
  await simulateAll(outlastingRuns(tendermintSpace, { servers: 4 }));
});

/** Builds a scenario in which messages may be lost or delayed arbitrarily until the network stabilises. */
const unstableNetwork = (name: string, overrides: Partial<Scenario>): Scenario => ({
  ...twoHeights(),
  ...mustComplete,
  name,
  faults: { kinds: ['split', 'isolate', 'one-way', 'pause'], episodes: 4, forMs: 1500 },
  ...overrides,
});

/**
 * Checks that timeouts grow with the round. Five scripted validators make S6 (round 0) and S7 (round 21) start waiting
 * together in `waitingStep`. S7 must still be waiting when S6 reaches `nextStep`.
 */
const timeoutGrows = (
  name: string,
  {
    setup = [],
    waitingStep,
    nextStep,
  }: { readonly setup?: readonly ScriptStep[]; readonly waitingStep: string; readonly nextStep: string },
): Scenario => ({
  name,
  servers: 7,
  f: 5,
  adversaries: Object.fromEntries(puppets.map((id) => [id, { do: 'puppet' }])),
  manualTimers: setup.flatMap((step) => (step.do === 'timeout' ? [step.timer] : [])),
  script: [
    ...splitPrevotes('S7', 21),
    ...setup,
    untilTimeout(
      [{ node: 'S6', field: 'step', is: nextStep }],
      `S6 must move from step ${waitingStep} to step ${nextStep} when its timeout for round 0 expires`,
      tendermintRules.waiting,
    ),
    wait(20),
    expect(
      [{ node: 'S7', field: 'step', is: waitingStep }],
      `S7 must still be in step ${waitingStep} of round 21 when S6's timeout for round 0 has expired. Timeouts must grow, or a slow network prevents every decision`,
      tendermintRules.patience,
    ),
  ],
});

const puppets: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Delivers prevotes from more than two thirds of the validators, without a quorum for any one value. */
const splitPrevotes = (node: NodeId, round: number): readonly ScriptStep[] =>
  puppets.flatMap((id, i) => say(id, [node], votesOn(i < 3 ? 'A' : null, round).prevote(id)));

const precommitTimeoutGrows: Scenario = {
  name: 'S6 waits for more precommits in round 0, and S7 in round 21',
  servers: 7,
  f: 5,
  adversaries: Object.fromEntries(puppets.map((id) => [id, { do: 'puppet' }])),
  script: [
    ...splitPrevotes('S7', 21),
    ...puppets.flatMap((id) => [
      ...say(id, ['S6'], votesOn(null, 0).precommit(id)),
      ...say(id, ['S7'], votesOn(null, 21).precommit(id)),
    ]),
    untilTimeout(
      [{ node: 'S6', field: 'round', is: 1 }],
      'S6 has precommits for round 0 from more than two thirds, so it must start its precommit timeout, whatever its step, and begin round 1 when that expires',
      tendermintRules.waiting,
    ),
    wait(20),
    expect(
      [{ node: 'S7', field: 'round', is: 21 }],
      "S7 must skip to round 21, and must still be there when S6's precommit timeout for round 0 has expired",
      tendermintRules.patience,
    ),
  ],
};

const proposeAndPrevoteTimeoutsGrow: readonly Scenario[] = [
  timeoutGrows('S6 waits for a proposal in round 0, and S7 in round 21', {
    waitingStep: 'propose',
    nextStep: 'prevote',
  }),
  timeoutGrows('S6 waits for more prevotes in round 0, and S7 in round 21', {
    waitingStep: 'prevote',
    nextStep: 'precommit',
    setup: [...splitPrevotes('S6', 0), ...timeUp(['S6'], 'propose', 0), ...timeUp(['S7'], 'propose', 21)],
  }),
];

/** S2 is their proposer. */
const lateRounds = [21, 101, 201, 301, 401];
/** A longer timeout ends the run, so that one that grows exponentially can't overflow. */
const MEASURED_MS_MAX = 60_000;

/** Only three equal durations fail, so a solution may choose any rate of growth, and add a random part. */
const timeoutKeepsGrowing: Scenario = {
  ...amongPuppets('S4', { name: 'S4 skips to ever later rounds, and waits for a proposal in each', script: [] }),
  disk: { writeMsMin: 0, writeMsMax: 0 },
  *reactions(run) {
    const roundsByDuration = new Map<number, readonly number[]>();
    for (const round of lateRounds) {
      const isWaiting = (): boolean => run.state('S4')?.['round'] === round && run.state('S4')?.['step'] === 'propose';
      yield* deliver('S4', ...['S1', 'S2', 'S3'].map((id) => votesOn(id === 'S3' ? null : 'A', round).prevote(id)));
      yield { do: 'await', isReached: isWaiting, withinMs: MEASURED_MS_MAX };
      if (!isWaiting()) return;
      const startMs = run.now();
      yield { do: 'await', isReached: () => !isWaiting(), withinMs: MEASURED_MS_MAX };
      if (isWaiting()) return;
      const waitedMs = run.now() - startMs;
      const rounds = [...(roundsByDuration.get(waitedMs) ?? []), round];
      if (rounds.length === 3)
        yield {
          do: 'fail',
          rule: tendermintRules.patience,
          summary: `S4 waits ${waitedMs} ms for a proposal in each of the rounds ${rounds.join(', ')}, but timeouts must grow without a limit`,
          expected: 'a longer timeout in each round, so that some round is long enough for any network',
          nodes: ['S4'],
          wrong: wrong.action('timer', { name: `propose 1/${round}` }, 'duration'),
        };
      roundsByDuration.set(waitedMs, rounds);
    }
  },
};

const slowNetwork: Scenario = {
  ...twoHeights(),
  name: 'message delays are likely to exceed the timeouts of the first rounds',
  network: { delayMsMin: 150, delayMsMax: 300 },
  settleWithinMs: 200_000,
};

test('decides a value after the network becomes stable again', async () => {
  await runScenarios([...proposeAndPrevoteTimeoutsGrow, earlyUnjustifiedProposal, lastToVote], 1);
  await runScenarios(
    [
      unstableNetwork('links are cut for a while', {}),
      unstableNetwork('links are cut for a while; S2 equivocates', {
        adversaries: { S2: { do: 'equivocate', to: ['S1', 'S3'] } },
      }),
      unstableNetwork('messages are lost', {
        network: { loss: 0.3, late: 0.3, lateMsMax: 400 },
        faults: { kinds: [], episodes: 0, forMs: 800 },
      }),
    ],
    3,
  );
  await runScenarios([slowNetwork], 1);
  await runScenarios([precommitTimeoutGrows], 1);
  await runScenarios(timeoutsWithValidRound, 1);
});

// Scripted scenarios with manual timers. A puppet is a Byzantine validator that sends only the script's messages. The
// puppet is usually S2, the proposer of round 1.

/** Long enough for all in-flight messages to be delivered and handled. */
const settle = wait(100);

const untilLocked = (node: NodeId, round: number): ScriptStep =>
  until(
    [{ node, field: 'lockedRound', is: round }],
    `Three validators must prevote the proposal of round ${round}, and ${node} must then lock its value`,
    tendermintRules.locking,
  );
const untilDecided = (node: NodeId, value: Plain): ScriptStep =>
  until(
    [{ node, field: 'decisions.1', is: value }],
    `${node} must decide ${JSON.stringify(value)}`,
    tendermintRules.deciding,
  );

/** The fresh value that a validator proposes in a round of height 1. */
const newValueOf = (node: NodeId, round: number): string => `block 1 of ${node}, round ${round}`;
const nil = (round: number) => votesOn(null, round);

const scripted = (
  name: string,
  puppet: NodeId,
  script: readonly ScriptStep[],
  overrides: Partial<Scenario> = {},
): Scenario => ({
  name,
  servers: 4,
  adversaries: { [puppet]: { do: 'puppet' } },
  manualTimers: timersOf(6),
  script: [...script, settle],
  ...overrides,
});

/** Ends the round at `nodes` without a decision: the puppet precommits nil and the precommit timeout fires. */
const endRound = (puppet: NodeId, round: number, nodes: readonly NodeId[]): readonly ScriptStep[] => [
  ...say(puppet, nodes, nil(round).precommit(puppet)),
  settle,
  ...timeUp(nodes, 'precommit', round),
  settle,
];

const firstValueInRound0 = votesOn(newValueOf('S1', 0), 0);

/**
 * Returns steps in which only S4 locks S1's value in round 0, because S4's prevote reaches the others late. The three
 * correct validators then enter round 1, where the puppet S2 is the proposer.
 */
const onlyS4Locks = (nextSteps: readonly ScriptStep[]): readonly ScriptStep[] => [
  ...hold(['S4'], ['S1', 'S3']),
  note('S4 hears all, and nobody hears S4'),
  settle,
  untilLocked('S4', 0),
  ...say('S2', ['S1', 'S3'], nil(0).prevote('S2')),
  settle,
  ...timeUp(['S1', 'S3'], 'prevote', 0),
  settle,
  ...endRound('S2', 0, ['S4']),
  ...say('S2', ['S1', 'S3'], nil(0).precommit('S2')),
  settle,
  ...timeUp(['S1', 'S3'], 'precommit', 0),
  settle,
  release,
  settle,
  ...nextSteps,
];

const proposalWhileLocked = inOrder(
  'S4 got the proposal of round 1 while it was locked and had not prevoted',
  receives('S4', { type: 'proposal', round: 1 }, { round: 1, step: 'propose', lockedRound: 0 }),
);

const bWithUnprovenValidRound = votesOn('B', 1, { validRound: 0 });
const bInRound1 = votesOn('B', 1);

/**
 * S4 sees a late prevote quorum for S1's value of round 0, and locks S2's value in round 1. S3 then proposes the older
 * value. Catches code that lets a prevote quorum from before the lock release the lock.
 */
const quorumOlderThanLock = scripted(
  'only S4 is given a prevote quorum in round 1; then S3 proposes the value of round 0 with validRound 0',
  'S3',
  [
    note("S1's proposal comes too late to S4"),
    ...timeUp(['S4'], 'propose', 0),
    ...hold(['S1', 'S2'], ['S4']),
    settle,
    ...say('S3', ['S1', 'S2', 'S4'], nil(0).prevote('S3')),
    settle,
    ...timeUp(['S1', 'S2'], 'prevote', 0),
    release,
    settle,
    ...timeUp(['S4'], 'prevote', 0),
    settle,
    ...say('S3', ['S4'], firstValueInRound0.prevote('S3')),
    note("only S4 knows that three have prevoted S1's value"),
    ...endRound('S3', 0, ['S1', 'S4']),
    ...hold(['S4'], ['S1', 'S2']),
    ...endRound('S3', 0, ['S2']),
    settle,
    untilLocked('S4', 1),
    ...say('S3', ['S1', 'S2'], nil(1).prevote('S3')),
    settle,
    ...timeUp(['S1', 'S2'], 'prevote', 1),
    settle,
    ...endRound('S3', 1, ['S4']),
    ...say('S3', ['S4'], votesOn(newValueOf('S1', 0), 2, { validRound: 0 }).proposal('S3')),
  ],
  {
    situations: [
      inOrder(
        'S4 got the proposal of round 2 while it was locked in round 1',
        receives('S4', { type: 'proposal', round: 2 }, { round: 2, step: 'propose', lockedRound: 1 }),
      ),
    ],
  },
);

/**
 * S1 decides its value in round 0. S4 has locked that value, but S3 has not, and proposes another value in round 2.
 * Catches code that prevotes nil while locked, and also unlocks on the quorum of nil prevotes in round 1.
 */
const nilQuorumWhileLocked = scripted(
  'only S1 is given a precommit quorum in round 0; round 1 has no proposal, and S3 is the proposer of round 2',
  'S2',
  [
    note("S1's proposal comes too late to S3"),
    ...timeUp(['S3'], 'propose', 0),
    ...hold(['S1', 'S4'], ['S3']),
    ...say('S2', ['S1', 'S4'], firstValueInRound0.prevote('S2')),
    ...say('S2', ['S1'], firstValueInRound0.precommit('S2')),
    untilDecided('S1', newValueOf('S1', 0)),
    untilLocked('S4', 0),
    release,
    settle,
    ...timeUp(['S3'], 'prevote', 0),
    settle,
    ...endRound('S2', 0, ['S3', 'S4']),
    ...timeUp(['S3', 'S4'], 'propose', 1),
    ...say('S2', ['S3', 'S4'], nil(1).prevote('S2')),
    settle,
    ...timeUp(['S3', 'S4'], 'prevote', 1),
    settle,
    ...say('S2', ['S3', 'S4'], nil(1).precommit('S2')),
    settle,
    ...timeUp(['S3', 'S4'], 'precommit', 1),
    settle,
    ...say(
      'S2',
      ['S3', 'S4'],
      ...[votesOn(newValueOf('S3', 2), 2)].flatMap((vote) => [vote.prevote('S2'), vote.precommit('S2')]),
    ),
    settle,
  ],
  {
    situations: [
      inOrder(
        "S4 voted in round 1, and on S3's proposal in round 2",
        sends('S4', { type: 'precommit', round: 1 }),
        sends('S3', { type: 'proposal', round: 2 }),
        sends('S4', { type: 'prevote', round: 2 }),
      ),
    ],
  },
);

// Scenarios with only one correct validator. The script controls every message that this validator receives.

/** The propose timeout must run even if a proposal has arrived, because the prevotes that justify it may never come. */
const earlyUnjustifiedProposal = amongPuppets('S4', {
  name: 'before round 1 begins, S2 sends its proposal for that round with an unproven validRound',
  situations: [inOrder('the proposal arrived in round 0', receives('S4', { type: 'proposal' }, { round: 0 }))],
  script: [
    ...deliver(
      'S4',
      bWithUnprovenValidRound.proposal('S2'),
      ...['S1', 'S2', 'S3'].flatMap((id) => [nil(0).prevote(id), nil(0).precommit(id)]),
    ),
    untilTimeout(
      [
        { node: 'S4', field: 'round', is: 1 },
        { node: 'S4', field: 'step', is: 'prevote' },
      ],
      'S4 must enter round 1, and must prevote when its propose timeout expires',
      tendermintRules.waiting,
    ),
  ],
});

/** The validator's own prevote takes the total above two thirds, and no further message arrives. */
const lastToVote = amongPuppets('S2', {
  name: "S2 has more than half of the power and is the proposer of round 1, where the others' prevotes arrive early",
  powers: [1, 4, 1, 1],
  script: [
    ...deliver('S2', votesOn('A', 1).prevote('S1'), nil(1).prevote('S3'), nil(0).prevote('S1'), nil(0).precommit('S1')),
    untilTimeout(
      [
        { node: 'S2', field: 'round', is: 1 },
        { node: 'S2', field: 'step', is: 'precommit' },
      ],
      'S2 must enter round 1, prevote, and then precommit without any further message',
      tendermintRules.everyOrder,
    ),
  ],
});

/**
 * Runs the steps during a slow write at `node`. Catches code that resumes after the write and assumes that the state is
 * unchanged.
 */
const whileWriting = (node: NodeId, ...stepGroups: readonly (readonly ScriptStep[])[]): readonly ScriptStep[] => [
  slowDisk(node, 3000),
  ...stepGroups.flatMap((steps) => [...steps, wait(10)]),
  slowDisk(node, 0),
  wait(4000),
];

const [aAtHeight1, aAtHeight2, nilVotesAtHeight2] = [
  votesOn('A', 0),
  votesOn('A', 0, { height: 2 }),
  votesOn(null, 0, { height: 2 }),
];
const [aAtHeight2Round1, bAtHeight2Round1] = ['A', 'B'].map((value) => votesOn(value, 1, { height: 2 })) as [
  typeof aAtHeight1,
  typeof aAtHeight1,
];
/**
 * Gives S4 split prevotes at height 2 and waits for it to precommit nil on timeout. One more prevote for A would
 * complete a quorum.
 */
const precommitNilAtHeight2: readonly ScriptStep[] = [
  ...deliver(
    'S4',
    aAtHeight2.proposal('S2'),
    aAtHeight2.prevote('S1'),
    nilVotesAtHeight2.prevote('S2'),
    nilVotesAtHeight2.prevote('S3'),
  ),
  wait(600),
];
const messagesDecidingA = [
  aAtHeight1.proposal('S1'),
  aAtHeight1.precommit('S1'),
  aAtHeight1.precommit('S2'),
  aAtHeight1.precommit('S3'),
];

const slowDiskScenarios: readonly Scenario[] = [
  amongPuppets('S4', {
    name: 'S4 has a slow disk, and gets the messages that decide height 1, and then votes for height 2',
    situations: [
      inOrder(
        'the last prevote for height 2 arrived during a write',
        receivesWhileWriting('S4', aAtHeight2.prevote('S2')),
        sends('S4', { height: 2 }),
      ),
    ],
    lastHeight: 2,
    script: [
      // Sent twice, so that a solution that serializes its handlers processes the duplicates after height 1 has ended.
      ...whileWriting(
        'S4',
        deliver('S4', ...messagesDecidingA, ...messagesDecidingA),
        precommitNilAtHeight2,
        deliver('S4', aAtHeight2.prevote('S2')),
      ),
      expect(
        [{ node: 'S4', field: 'height', atMost: 2 }],
        'S4 must not go beyond height 2, because the others have precommitted only at height 1',
        tendermintRules.deciding,
      ),
    ],
  }),
  amongPuppets('S4', {
    name: 'S4 has a slow disk, and gets the messages that decide height 1, and then those that end round 0 of height 2',
    situations: [
      inOrder(
        'the last prevote for height 2 arrived during a write',
        receivesWhileWriting('S4', aAtHeight2.prevote('S2')),
        sends('S4', { height: 2 }),
      ),
    ],
    lastHeight: 2,
    manualTimers: ['propose 2/1'],
    script: whileWriting(
      'S4',
      deliver('S4', ...messagesDecidingA),
      precommitNilAtHeight2,
      [...deliver('S4', ...['S1', 'S2', 'S3'].map(nilVotesAtHeight2.precommit)), wait(600)],
      deliver('S4', aAtHeight2.prevote('S2')),
    ),
  }),
  amongPuppets('S2', {
    name: 'S2 has a slow disk and is the first proposer of height 2, where the others reach round 1',
    situations: [
      inOrder(
        'the prevotes of round 1 arrived during a write, and S2 voted in that round',
        receivesWhileWriting('S2', bAtHeight2Round1.prevote('S4')),
        sends('S2', { height: 2, round: 1 }),
      ),
    ],
    lastHeight: 2,
    script: whileWriting(
      'S2',
      deliver('S2', nil(1).prevote('S1'), ...['S1', 'S3', 'S4'].map(aAtHeight1.precommit), aAtHeight1.proposal('S1')),
      deliver(
        'S2',
        aAtHeight2Round1.proposal('S3'),
        bAtHeight2Round1.proposal('S3'),
        ...['S1', 'S3', 'S4'].map(bAtHeight2Round1.prevote),
      ),
    ),
  }),
  amongPuppets('S4', {
    name: "S4 has a slow disk and is the proposer of round 3, where the others' prevotes are split",
    situations: [
      inOrder(
        "the last prevote arrived before S4's proposal was written",
        receivesWhileWriting('S4', votesOn(newValueOf('S4', 3), 3).prevote('S2')),
        sends('S4', { type: 'proposal', round: 3 }),
      ),
    ],
    manualTimers: ['precommit 1/3'],
    script: whileWriting(
      'S4',
      deliver('S4', ...['S1', 'S2', 'S3'].map(nil(3).precommit)),
      [
        ...deliver('S4', votesOn(newValueOf('S4', 3), 3).prevote('S1'), nil(3).prevote('S2'), nil(3).prevote('S3')),
        wait(1000),
      ],
      deliver('S4', votesOn(newValueOf('S4', 3), 3).prevote('S2')),
    ),
  }),
  amongPuppets('S4', {
    name: 'S4 has a slow disk and is the proposer of round 3, while the others reach round 5',
    situations: [
      inOrder(
        'the last prevote arrived during a write, and S4 voted in round 5',
        receivesWhileWriting('S4', votesOn('B', 5).prevote('S3')),
        sends('S4', { round: 5 }),
      ),
    ],
    script: whileWriting(
      'S4',
      deliver(
        'S4',
        votesOn('A', 5).proposal('S2'),
        votesOn('B', 5).proposal('S2'),
        ...['S1', 'S2'].map(votesOn('B', 5).prevote),
        ...['S1', 'S2', 'S3'].map(nil(3).precommit),
      ),
      deliver('S4', votesOn('B', 5).prevote('S3'), nil(5).precommit('S1')),
    ),
  }),
];

const newValueWhileLocked = scripted(
  'only S4 is given a prevote quorum, and the next proposer proposes a new value',
  'S2',
  onlyS4Locks(say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2'))),
  { situations: [proposalWhileLocked] },
);

const misleadingValidRounds: readonly Scenario[] = [
  scripted(
    'only S4 is given a prevote quorum, and the next proposer proposes another value with an unproven validRound',
    'S2',
    onlyS4Locks(say('S2', ['S1', 'S3', 'S4'], bWithUnprovenValidRound.proposal('S2'))),
    { situations: [proposalWhileLocked] },
  ),
  scripted(
    'only S4 is given a prevote quorum, and the next proposer backs an unproven validRound with only its own prevote',
    'S2',
    onlyS4Locks([
      ...say('S2', ['S4'], votesOn('B', 0).prevote('S2')),
      ...say('S2', ['S1', 'S3', 'S4'], bWithUnprovenValidRound.proposal('S2')),
    ]),
    { situations: [proposalWhileLocked] },
  ),
  quorumOlderThanLock,
];

test('keeps its lock when later rounds propose other values', async () => {
  await runScenarios([newValueWhileLocked], 2);
  // Only the code of step 6 reads validRound, so that step repeats these runs with all checkers.
  await simulateAll({ scenarios: misleadingValidRounds, checkers: checkersWithoutLocks, seeds: 2 });
  await runScenarios([nilQuorumWhileLocked], 2);
});

// A decision needs more than two thirds in a single round.

const firstValueInRound1 = votesOn(newValueOf('S1', 0), 1);

/**
 * S1 precommits the value only in round 0, S4 only in round 1, and S2 in both rounds. Catches code that adds up
 * precommits from different rounds.
 */
const precommitsAcrossRounds = scripted(
  'only S1 is given a prevote quorum in round 0, and only S4 in round 1; the Byzantine S2 precommits in both rounds',
  'S2',
  [
    ...hold(['S3', 'S4'], ['S3', 'S4']),
    untilLocked('S1', 0),
    ...say('S2', ['S3', 'S4'], nil(0).prevote('S2')),
    ...say('S2', ['S4'], firstValueInRound0.precommit('S2')),
    settle,
    ...timeUp(['S3', 'S4'], 'prevote', 0),
    settle,
    release,
    settle,
    ...timeUp(['S1', 'S3', 'S4'], 'precommit', 0),
    note('in round 1 only S4 hears the others'),
    ...hold(['S1', 'S3', 'S4'], ['S1', 'S3']),
    ...say('S2', ['S1', 'S3', 'S4'], firstValueInRound1.proposal('S2')),
    settle,
    ...say('S2', ['S4'], firstValueInRound1.precommit('S2')),
  ],
  { situations: [inOrder("S4 precommitted S1's value in round 1", sends('S4', firstValueInRound1.precommit('S4')))] },
);

/** Two of three validators are not more than two thirds, so they must not decide. */
const twoOfThree: Scenario = {
  name: 'three validators, and one of them is down',
  situations: [inOrder("S1 got S2's prevote for its value", receives('S1', firstValueInRound0.prevote('S2')))],
  servers: 3,
  script: [crash('S3'), wait(2000)],
};

/**
 * S4 enters round 1 before it receives the precommits of round 0, and must still decide on them. A solution that ignores
 * a timeout that it never started stays in round 0; the first of `dueTimeouts` tests its late decision.
 */
const lateDecision = scripted('the precommits of round 0 reach S4 in round 1', 'S2', [
  ...hold(['S1', 'S3'], ['S4']),
  ...say('S2', ['S1', 'S3'], firstValueInRound0.proposal('S2')),
  settle,
  ...timeUp(['S4'], 'propose', 0),
  ...say('S2', ['S1', 'S3'], firstValueInRound0.prevote('S2'), firstValueInRound0.precommit('S2')),
  untilDecided('S1', newValueOf('S1', 0)),
  untilDecided('S3', newValueOf('S1', 0)),
  ...timeUp(['S4'], 'precommit', 0),
  settle,
  ...say('S2', ['S4'], firstValueInRound0.precommit('S2')),
  release,
  untilDecided('S4', newValueOf('S1', 0)),
]);

// Starting the timeouts. A script's `timeUp` fires a timeout even if it was never started, so these runs don't use it.

const untilS4Votes = (step: 'prevote' | 'precommit', round: number, requirement: string): ScriptStep =>
  untilTimeout(
    [
      { node: 'S4', field: 'round', is: round },
      { node: 'S4', field: 'step', is: step },
    ],
    requirement,
    tendermintRules.waiting,
  );

const untilProposeTimeout = (round: number): ScriptStep =>
  untilS4Votes('prevote', round, `S4 must start round ${round} with a propose timeout, and prevote when that expires`);

const untilPrevoteTimeout = (round: number): ScriptStep =>
  untilS4Votes(
    'precommit',
    round,
    `With its own prevote, S4 has a quorum of any prevotes in round ${round}. It must start its prevote timeout, and precommit when that expires`,
  );

/** S4 gets no proposal, and only split votes, so it needs all three timeouts to finish the round. */
function roundOfTimeouts(height: number, round: number): readonly ScriptStep[] {
  const { prevote, precommit } = votesOn('A', round, { height });
  return [
    untilProposeTimeout(round),
    ...deliver('S4', prevote('S1'), prevote('S2')),
    untilPrevoteTimeout(round),
    ...deliver('S4', precommit('S1'), precommit('S2')),
    untilTimeout(
      [{ node: 'S4', field: 'round', atLeast: round + 1 }],
      `With its own precommit, S4 has a quorum of any precommits in round ${round}. It must start its precommit timeout, and begin the next round when that expires`,
      tendermintRules.waiting,
    ),
  ];
}

const dueTimeouts: readonly Scenario[] = [
  amongPuppets('S4', {
    name: 'S4 gets split votes and no proposal in two rounds of height 1, and again at height 2',
    lastHeight: 2,
    script: [
      ...roundOfTimeouts(1, 0),
      ...roundOfTimeouts(1, 1),
      ...deliver('S4', aAtHeight1.proposal('S1'), aAtHeight1.precommit('S3')),
      untilDecided('S4', 'A'),
      ...roundOfTimeouts(2, 0),
    ],
  }),
  amongPuppets('S4', {
    name: 'S4 gets two prevotes for a value, but no proposal',
    script: [...deliver('S4', ...['S1', 'S2'].map(aAtHeight1.prevote)), untilPrevoteTimeout(0)],
  }),
  amongPuppets('S4', {
    name: 'S4 gets two different prevotes, and then the proposal',
    script: [
      ...deliver('S4', aAtHeight1.prevote('S1'), nil(0).prevote('S2')),
      wait(20),
      ...deliver('S4', aAtHeight1.proposal('S1')),
      untilPrevoteTimeout(0),
    ],
  }),
  amongPuppets('S4', {
    name: 'S4 gets three prevotes for round 2, but no proposal',
    script: [...deliver('S4', ...['S1', 'S2', 'S3'].map(votesOn('A', 2).prevote)), untilProposeTimeout(2)],
  }),
];

test('starts timeouts that grow with the round, and decides in any round', async () => {
  await runScenarios([precommitsAcrossRounds, twoOfThree, lateDecision], 2);
  await simulateAll({
    scenarios: [
      ...dueTimeouts,
      ...proposeAndPrevoteTimeoutsGrow,
      precommitTimeoutGrows,
      lastToVote,
      ...slowDiskScenarios,
      slowNetwork,
      ...timeoutsInEveryRound,
    ],
    checkers: checkersWithoutLocks,
    seeds: 1,
  });
  await simulate({ scenario: timeoutKeepsGrowing, checkers: checkersWithoutLocks, seeds: 1 });
  await simulateAll({ scenarios: roundsAfterDecision, checkers: checkersWithoutLocks, seeds: 1 });
  await simulateAll(sizedRuns(sizes));
  await simulateAll({ scenarios: timeoutsOnOwnVotes, checkers: checkersWithoutLocks, seeds: 1 });
});

// Restarts.

const crashAndRestart = (node: NodeId): readonly ScriptStep[] => [crash(node), settle, restart(node), settle];

const [aInRound0, bInRound0] = [votesOn('A', 0), votesOn('B', 0)];

const restartAfterPrevote = scripted(
  'S4 receives a proposal, crashes, and then receives a proposal for another value',
  'S1',
  [
    ...say('S1', ['S4'], aInRound0.proposal('S1')),
    settle,
    ...crashAndRestart('S4'),
    ...say('S1', ['S4'], bInRound0.proposal('S1')),
  ],
  {
    situations: [
      inOrder(
        'S4 prevoted before the crash, and got a proposal afterwards',
        sends('S4', aInRound0.prevote('S4')),
        crashes('S4'),
        receives('S4', bInRound0.proposal('S1')),
      ),
    ],
  },
);
const restartAfterNilPrevote = scripted(
  "S4's propose timeout fires; S4 crashes, and then receives a proposal",
  'S1',
  [...timeUp(['S4'], 'propose', 0), settle, ...crashAndRestart('S4'), ...say('S1', ['S4'], bInRound0.proposal('S1'))],
  {
    situations: [
      inOrder(
        'S4 prevoted before the crash, and got a proposal afterwards',
        sends('S4', nil(0).prevote('S4')),
        crashes('S4'),
        receives('S4', bInRound0.proposal('S1')),
      ),
    ],
  },
);
/**
 * S2 may have persisted only its proposal of round 1. Then only the persisted round number stops S2 from voting again
 * in round 0.
 */
const earlierRoundAfterRestart = scripted(
  'S2 receives a proposal for round 0, crashes just after that round times out, and then receives another proposal for round 0',
  'S1',
  [
    ...say('S1', ['S2'], aInRound0.proposal('S1')),
    settle,
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2', 'S3', 'S4'], nil(0).prevote('S1')),
    settle,
    ...say('S1', ['S2'], nil(0).precommit('S1')),
    { do: 'crash', node: 'S2', afterEffects: 2 },
    ...timeUp(['S2'], 'precommit', 0),
    settle,
    ...crashAndRestart('S2'),
    ...say('S1', ['S2'], bInRound0.proposal('S1')),
  ],
  {
    situations: [
      inOrder(
        'S2 prevoted in round 0, and entered round 1 before the crash',
        sends('S2', aInRound0.prevote('S2')),
        { node: 'S2', after: { round: 1 } },
        crashes('S2'),
        receives('S2', bInRound0.proposal('S1')),
      ),
    ],
  },
);
const restartAfterPrecommit = scripted(
  'S4 is given a prevote quorum and crashes; then its prevote timeout fires',
  'S2',
  onlyS4Locks([]).flatMap((step) =>
    step.do === 'until' && step.all[0]?.field === 'lockedRound'
      ? [step, settle, ...crashAndRestart('S4'), ...timeUp(['S4'], 'prevote', 0), settle]
      : [step],
  ),
  {
    situations: [
      inOrder(
        'S4 precommitted before the crash, and its timeout fired afterwards',
        sends('S4', firstValueInRound0.precommit('S4')),
        crashes('S4'),
        timerFires('S4', 'prevote', 0),
      ),
    ],
  },
);
const restartInRoundAfterLock = scripted(
  "S4 is given a prevote quorum and crashes in round 1; that round's proposer proposes a new value",
  'S2',
  onlyS4Locks([...crashAndRestart('S4'), ...say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2'))]),
  {
    situations: [
      inOrder(
        'S4 was locked in round 1 before the crash',
        { node: 'S4', after: { round: 1, lockedRound: 0 } },
        crashes('S4'),
      ),
    ],
  },
);
/** S4 crashes in the round of its precommit, so the lock must have been persisted before the precommit was sent. */
const restartInRoundOfLock = scripted(
  'S4 is given a prevote quorum and crashes in the same round, and the next proposer proposes a new value',
  'S2',
  [
    ...onlyS4Locks([]).flatMap((step) =>
      step.do === 'until' && step.all[0]?.field === 'lockedRound' ? [step, settle, ...crashAndRestart('S4')] : [step],
    ),
    ...say('S2', ['S1', 'S3', 'S4'], bInRound1.proposal('S2')),
  ],
  {
    situations: [
      inOrder('S4 prevoted in round 1 after the crash', crashes('S4'), sends('S4', { type: 'prevote', round: 1 })),
    ],
  },
);

/** Catches code that persists the vote and the lock separately, if the crash falls between the two writes. */
const crashWhileLocking = (afterEffects: number): Scenario =>
  amongPuppets('S4', {
    name: `S4 crashes ${afterEffects} effects after receiving the prevote that completes a quorum; the next proposer proposes a new value`,
    situations: [
      inOrder(
        'S4 locked before the crash, and prevoted in round 1 afterwards',
        { node: 'S4', after: { lockedRound: 0 } },
        crashes('S4'),
        sends('S4', { type: 'prevote', round: 1 }),
      ),
    ],
    manualTimers: timersOf(6),
    script: [
      ...deliver('S4', aInRound0.proposal('S1'), aInRound0.prevote('S1')),
      settle,
      { do: 'crash', node: 'S4', afterEffects },
      ...deliver('S4', aInRound0.prevote('S2')),
      settle,
      ...crashAndRestart('S4'),
      ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).precommit)),
      settle,
      ...timeUp(['S4'], 'precommit', 0),
      ...deliver('S4', bInRound1.proposal('S2')),
      settle,
    ],
  });

/**
 * Returns steps in which `node` locks "A" in round 0, and `precommits` end that round without a decision. In round 1,
 * `node` receives no proposal and prevotes nil.
 */
const lockAndEnterRound1 = (node: NodeId, precommits: readonly Signed<TendermintMessage>[]): readonly ScriptStep[] => [
  ...deliver(node, aInRound0.proposal('S1'), aInRound0.prevote('S1'), aInRound0.prevote('S2')),
  untilLocked(node, 0),
  ...deliver(node, ...precommits),
  settle,
  ...timeUp([node], 'precommit', 0),
  settle,
  ...timeUp([node], 'propose', 1),
];

/** A restart may take S4 back to round 0. The quorum of prevotes makes every solution return to round 1. */
const skipAfterRestart = amongPuppets('S4', {
  name: 'S4 is given a prevote quorum and crashes in round 1; then it gets a new value and split prevotes for that round',
  situations: [
    inOrder(
      'S4 entered round 1 before the crash, and prevoted there afterwards',
      { node: 'S4', after: { round: 1 } },
      crashes('S4'),
      sends('S4', { type: 'prevote', round: 1 }),
    ),
  ],
  manualTimers: timersOf(6),
  script: [
    ...deliver('S4', aInRound0.proposal('S1'), aInRound0.prevote('S1'), aInRound0.prevote('S2')),
    untilLocked('S4', 0),
    ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).precommit)),
    settle,
    ...timeUp(['S4'], 'precommit', 0),
    settle,
    ...crashAndRestart('S4'),
    ...deliver('S4', bInRound1.proposal('S2'), bInRound1.prevote('S1'), bInRound1.prevote('S2'), nil(1).prevote('S3')),
    settle,
  ],
});

/** Ends round 1. S3 is the proposer of round 2. */
const enterRound2: readonly ScriptStep[] = [
  ...deliver('S3', ...['S1', 'S2', 'S4'].map(nil(1).precommit)),
  settle,
  ...timeUp(['S3'], 'precommit', 1),
  until(
    [{ node: 'S3', field: 'round', is: 2 }],
    'S3 must begin round 2 when its precommit timeout for round 1 expires',
    tendermintRules.waiting,
  ),
  settle,
];

/**
 * Catches code that loses `validValue` in a crash. Line 36 of the paper's algorithm sets `validValue` after the
 * precommit, so a correct solution may persist it only with its next vote. S3 therefore crashes after that vote. The
 * others then precommit A in round 2, and S3 can decide A only if it has proposed A.
 */
const validValueAfterRestart = amongPuppets('S3', {
  name: 'S3 is given a prevote quorum in round 0, crashes in round 1, and is the proposer of round 2',
  situations: [
    inOrder('S3 prevoted in round 1 before the crash', sends('S3', { type: 'prevote', round: 1 }), crashes('S3')),
  ],
  manualTimers: timersOf(6),
  script: [
    ...lockAndEnterRound1('S3', ['S1', 'S2', 'S4'].map(nil(0).precommit)),
    settle,
    ...crashAndRestart('S3'),
    ...enterRound2,
    ...deliver('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).precommit)),
    until(
      [{ node: 'S3', field: 'decisions.1', is: 'A' }],
      'S3 must keep "A" as its validValue across the crash, and must propose and decide "A" in round 2',
      tendermintRules.keeping,
    ),
  ],
});

/** Catches code that sets the valid value only after its precommit is written, when the round has already changed. */
const roundEndsDuringWrite = amongPuppets('S3', {
  name: 'S3 has a slow disk, and round 0 times out just after a prevote quorum; S3 is the proposer of round 2',
  situations: [inOrder('the timeout fired during a write', { ...timerFires('S3', 'precommit', 0), isWriting: true })],
  manualTimers: timersOf(6),
  script: [
    ...deliver(
      'S3',
      aInRound0.proposal('S1'),
      aInRound0.prevote('S1'),
      aInRound0.precommit('S2'),
      nil(0).precommit('S1'),
      nil(0).precommit('S4'),
    ),
    settle,
    slowDisk('S3', 50),
    ...deliver('S3', aInRound0.prevote('S2')),
    untilLocked('S3', 0),
    ...timeUp(['S3'], 'precommit', 0),
    slowDisk('S3', 0),
    settle,
    ...enterRound2,
    ...deliver('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).prevote)),
    until(
      [{ node: 'S3', field: 'lockedRound', is: 2 }],
      'S3 must make "A" its validValue in round 0, and must propose and lock "A" again in round 2',
      tendermintRules.proposing,
    ),
  ],
});

const splitPrecommits = [nil(0).precommit('S1'), nil(0).precommit('S2'), aInRound0.precommit('S3')];

/** Catches code that persists a "timer started" flag, and so never starts the timer again after a crash. */
const restartDuringTimeout = amongPuppets('S4', {
  name: 'S4 receives split precommits and nil prevotes, and crashes; then it receives the same precommits again',
  situations: [inOrder('S4 precommitted before the crash', sends('S4', nil(0).precommit('S4')), crashes('S4'))],
  manualTimers: timersOf(6),
  script: [
    ...deliver('S4', aInRound0.proposal('S1'), ...splitPrecommits),
    settle,
    ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(0).prevote)),
    settle,
    ...crashAndRestart('S4'),
    ...deliver('S4', ...splitPrecommits),
    { do: 'free-timers' },
    untilTimeout(
      [{ node: 'S4', field: 'round', is: 1 }],
      'A crash cancels all timeouts, so S4 must start its precommit timeout again, and then begin round 1',
      tendermintRules.rounds,
    ),
  ],
});

/** A late prevote makes S4 precommit, which completes the quorum. S4 must persist that precommit before deciding. */
const crashBeforePrecommitIsPersisted = scripted(
  'S4 needs only its own precommit for a quorum, has a slow disk, and crashes soon after the last prevote',
  'S2',
  [
    note("S1's proposal comes too late to S3"),
    ...hold(['S1', 'S4'], ['S3']),
    ...timeUp(['S3'], 'propose', 0),
    ...say('S2', ['S1'], firstValueInRound0.prevote('S2')),
    ...say('S2', ['S4'], firstValueInRound0.precommit('S2')),
    untilLocked('S1', 0),
    settle,
    slowDisk('S4', 1000),
    ...say('S2', ['S4'], firstValueInRound0.prevote('S2')),
    settle,
    crash('S4'),
    slowDisk('S4', 0),
    restart('S4'),
    settle,
    release,
    // S4 lost this prevote in the crash, and needs three prevotes to start its timeout.
    ...say('S2', ['S4'], nil(0).prevote('S3')),
    ...say('S2', ['S3', 'S4'], nil(0).prevote('S2'), nil(0).precommit('S2')),
    settle,
    ...timeUp(['S3', 'S4'], 'prevote', 0),
    settle,
    ...timeUp(['S3', 'S4'], 'precommit', 0),
    settle,
    note('S4 and S3 are free to take another value'),
    ...say('S2', ['S3', 'S4'], bInRound1.proposal('S2'), bInRound1.prevote('S2'), bInRound1.precommit('S2')),
  ],
  {
    situations: [
      inOrder('S4 got the last prevote, and crashed during a write', receives('S4', firstValueInRound0.prevote('S2')), {
        ...crashes('S4'),
        isWriting: true,
      }),
    ],
  },
);

const allButS1: readonly NodeId[] = ['S2', 'S3', 'S4'];

/**
 * Builds a scenario in which all correct validators crash together, so each must restart its own timeout. The first
 * proposer of the height is faulty.
 */
const powerFailure = (waitingFor: string, step: Step, setup: readonly ScriptStep[], height = 1): Scenario => {
  const proposer = `S${height}`;
  const correct = ['S1', ...allButS1].filter((id) => id !== proposer);
  return {
    ...twoHeights(),
    ...mustComplete,
    name: `a power failure hits while all validators wait for ${waitingFor}; ${proposer} is faulty`,
    situations: [
      inOrder(`S4 was in step ${step} before the crash`, { node: 'S4', after: { height, step } }, crashes('S4')),
    ],
    network: {},
    adversaries: { [proposer]: { do: 'puppet' } },
    manualTimers: timersOf(1, height),
    script: [
      ...setup,
      settle,
      ...correct.map((node): ScriptStep => crash(node)),
      settle,
      { do: 'free-timers' },
      ...correct.map((node): ScriptStep => restart(node)),
    ],
  };
};

const powerFailures: readonly Scenario[] = [
  powerFailure('a proposal', 'propose', []),
  powerFailure('more prevotes', 'prevote', [
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2'], aInRound0.proposal('S1')),
  ]),
  powerFailure('more precommits', 'precommit', timeUp(allButS1, 'propose', 0)),
  powerFailure(
    'a proposal at height 2',
    'propose',
    ['S1', 'S3', 'S4'].map((node) =>
      until(
        [{ node, field: 'height', is: 2 }],
        `${node} must decide height 1 and begin height 2`,
        tendermintRules.deciding,
      ),
    ),
    2,
  ),
];

test('keeps its votes and its lock after a restart', async () => {
  await runScenarios(
    [
      restartAfterPrevote,
      restartAfterNilPrevote,
      earlierRoundAfterRestart,
      restartAfterPrecommit,
      restartInRoundAfterLock,
      restartInRoundOfLock,
      ...[2, 4].map(crashWhileLocking),
      validValueAfterRestart,
      restartDuringTimeout,
      crashBeforePrecommitIsPersisted,
      ...powerFailures,
    ],
    2,
  );
  await runScenarios(
    [
      {
        ...twoHeights(),
        ...mustComplete,
        name: 'validators crash and restart',
        faults: { kinds: ['crash'], episodes: 8, forMs: 1600 },
      },
      {
        ...twoHeights(),
        ...mustComplete,
        name: 'validators crash and restart; S2 equivocates',
        adversaries: { S2: { do: 'equivocate', to: ['S1', 'S3'] } },
        faults: { kinds: ['crash', 'slow-disk'], episodes: 8, forMs: 1600 },
      },
    ],
    4,
  );
  await runScenarios(timeoutsAfterRestart, 1);
  await runScenarios([skipAfterRestart], 2);
  await crashAfterEachWrite(checkers);
  await runScenarios([timeoutOnOwnVotesAfterRestart], 1);
});

/** With S2 silent, progress needs all three others, so S4 must resend its lost prevote after restarting. */
const lostPrevote: Scenario = {
  ...twoHeights(),
  name: "S4's prevote is lost, and S4 crashes; S2 is silent",
  situations: [
    inOrder("S4's prevote was lost before the crash", { what: 'cut', from: 'S4', message: 'prevote' }, crashes('S4')),
  ],
  network: {},
  adversaries: { S2: { do: 'silent' } },
  manualTimers: timersOf(1),
  script: [
    note('S4 hears only S1, and so has no reason to precommit'),
    {
      do: 'cut',
      links: [
        ['S4', 'S1'],
        ['S4', 'S3'],
        ['S3', 'S4'],
      ],
    },
    until(
      [{ node: 'S4', field: 'step', is: 'prevote' }],
      'S1 must propose, and S4 must prevote for that proposal',
      tendermintRules.prevoting,
    ),
    settle,
    crash('S4'),
    settle,
    heal,
    restart('S4'),
    until(
      [{ node: 'S1', field: 'decisions.1', is: newValueOf('S1', 0) }],
      "S1 must decide its value after S4 restarts. It needs S4's votes, so S4 must resend those that it signed before the crash",
      tendermintRules.keeping,
    ),
  ],
};

/** Restoring only the latest votes is not enough, because precommits of any round can decide a value. */
const oldPrecommitsAfterRestart = amongPuppets('S4', {
  name: 'S4 is given prevote quorums for a value in round 0 and for nil in round 1, and crashes; then two more precommits for round 0 arrive',
  situations: [
    inOrder('S4 precommitted in round 1 before the crash', sends('S4', nil(1).precommit('S4')), crashes('S4')),
  ],
  manualTimers: timersOf(6),
  script: [
    ...lockAndEnterRound1('S4', [aInRound0.precommit('S1'), nil(0).precommit('S3')]),
    ...deliver('S4', ...['S1', 'S2', 'S3'].map(nil(1).prevote)),
    settle,
    ...crashAndRestart('S4'),
    ...deliver('S4', aInRound0.proposal('S1'), aInRound0.precommit('S1'), aInRound0.precommit('S2')),
    until(
      [{ node: 'S4', field: 'decisions.1', is: 'A' }],
      'S4 must decide "A" with three precommits from round 0, including its own from before the crash',
      tendermintRules.keeping,
    ),
  ],
});

test('resends its signed messages after a restart', async () => {
  await runScenarios([lostPrevote], 3);
  await runScenarios([oldPrecommitsAfterRestart], 1);
  await sample(restarts, 2);
});
