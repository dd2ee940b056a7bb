import {
  hold,
  note,
  release,
  say,
  simulateAll,
  startWith,
  stepsWithin,
  tendermintRules,
  test,
  timersOf,
  timeUp,
  votesOn,
  wait,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { NodeId, Plain, Signed, TendermintMessage } from '#tasks/task-20-tendermint';

const { until } = stepsWithin(5000);
/** Where timeouts have to end by themselves: how long they last is the code's business. */
const { until: untilTimeIsUp } = stepsWithin(600_000);

const checkers = ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'] as const satisfies Simulated['checkers'];

type Adversaries = NonNullable<Scenario['adversaries']>;
type Behaviour = Adversaries[NodeId];

const playAll = (scenarios: readonly Scenario[], seeds: number): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

/** A chain of two heights. Messages overtake each other and come twice. */
const chain = (servers = 4, powers?: readonly number[]): Pick<Scenario, 'servers' | 'start' | 'network'> => ({
  servers,
  start: startWith(servers, { lastHeight: 2, gossip: true, ...(powers && { powers }) }),
  network: { duplication: 0.1, late: 0.1, lateMsMax: 60 },
});

const inTheEnd: Partial<Scenario> = { settleWithinMs: 30_000 };

const told: Readonly<Record<Behaviour['do'], string>> = {
  'silent': 'says nothing',
  'selective': 'talks to one alone',
  'delay': 'is slow',
  'equivocate': 'tells some something else than the others',
  'forge-ack': 'votes for everything at once',
  'double-vote': 'votes for everything',
  'impersonate': 'votes in the names of others',
  'bit-flip': 'gets a bit of everything wrong',
  'replay': 'repeats itself, and the others',
  'puppet': 'is led by somebody else',
};

const faulty = (node: NodeId, behaviour: Behaviour): Scenario => ({
  ...chain(),
  ...inTheEnd,
  name: `four validators; ${node} ${told[behaviour.do]}`,
  adversaries: { [node]: behaviour },
});

test('decides height after height, whoever is faulty', () =>
  playAll(
    [
      ...slowDisks,
      validOvertaken,
      { ...chain(), ...inTheEnd, name: 'four validators' },
      { ...chain(4, [1, 5, 1, 5]), ...inTheEnd, name: 'four validators of different power' },
      faulty('S1', { do: 'silent' }),
      faulty('S1', { do: 'selective', to: ['S2'] }),
      faulty('S2', { do: 'delay', byMs: 150 }),
      faulty('S1', { do: 'equivocate', to: ['S2'] }),
      faulty('S1', { do: 'equivocate', to: ['S2', 'S3'] }),
      faulty('S2', { do: 'double-vote' }),
      faulty('S4', { do: 'forge-ack' }),
      faulty('S1', { do: 'bit-flip' }),
      faulty('S3', { do: 'replay' }),
      {
        ...chain(7),
        ...inTheEnd,
        name: 'seven validators; S1 tells some something else, and S2 says nothing',
        adversaries: { S1: { do: 'equivocate', to: ['S3', 'S4', 'S5'] }, S2: { do: 'silent' } },
      },
    ],
    2,
  ));

/** Before it, messages may be lost, or take as long as they like. */
const stormy = (name: string, more: Partial<Scenario>): Scenario => ({
  ...chain(),
  ...inTheEnd,
  name,
  faults: { kinds: ['split', 'isolate', 'one-way', 'pause'], episodes: 4, forMs: 1500 },
  ...more,
});

/** Of seven validators S6 is in round 0 and S7 in round 21, both since the same moment, and both wait for as long as they like: the others, all puppets, have brought them there. */
const slowerLater = (
  name: string,
  {
    brought = [],
    waits,
    over,
  }: { readonly brought?: readonly ScriptStep[]; readonly waits: string; readonly over: string },
): Scenario => ({
  name,
  servers: 7,
  f: 5,
  adversaries: Object.fromEntries(puppets.map((id) => [id, { do: 'puppet' }])),
  manualTimers: brought.flatMap((step) => (step.do === 'timeout' ? [step.timer] : [])),
  script: [
    ...disagree('S7', 21),
    ...brought,
    untilTimeIsUp(
      [{ node: 'S6', field: 'step', is: over }],
      `S6 waits for ever in step ${waits} of round 0`,
      tendermintRules.timeouts,
    ),
    wait(20),
    {
      do: 'expect',
      all: [{ node: 'S7', field: 'step', is: waits }],
      otherwise: `In step ${waits}, S7 waits no longer in round 21 than S6 in round 0. If messages take longer than that, no round will ever decide`,
      rule: tendermintRules.patience,
    },
  ],
});

const puppets: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** More than two thirds have prevoted, and no value has so many. */
const disagree = (node: NodeId, round: number): readonly ScriptStep[] =>
  puppets.flatMap((id, i) => say(id, [node], votesOn(i < 3 ? 'A' : null, round).prevote(id)));

test('decides once the network is calm again', () =>
  playAll(
    [
      slowerLater('S6 waits for a proposal in round 0, and S7 in round 21', { waits: 'propose', over: 'prevote' }),
      slowerLater('S6 waits for more prevotes in round 0, and S7 in round 21', {
        waits: 'prevote',
        over: 'precommit',
        brought: [...disagree('S6', 0), ...timeUp(['S6'], 'propose', 0), ...timeUp(['S7'], 'propose', 21)],
      }),
      earlyLie,
      lastToVote,
      stormy('links break for a while', {}),
      stormy('links break for a while; S2 tells some something else', {
        adversaries: { S2: { do: 'equivocate', to: ['S1', 'S3'] } },
      }),
      stormy('messages are lost', {
        network: { loss: 0.3, late: 0.3, lateMsMax: 400 },
        faults: { kinds: [], episodes: 0, forMs: 800 },
      }),
      {
        ...chain(),
        name: 'every message takes longer than the first rounds are likely to last',
        network: { delayMsMin: 150, delayMsMax: 300 },
        settleWithinMs: 200_000,
      },
    ],
    3,
  ));

// Scripts. S2 is the puppet, unless said otherwise: the proposer of round 1. Time passes when the script says so.

/** Whatever is under way arrives and is dealt with; then nothing happens by itself. */
const calm = wait(100);

const isLocked = (node: NodeId, round: number): ScriptStep =>
  until(
    [{ node, field: 'lockedRound', is: round }],
    `${node} never locks what three have prevoted in round ${round}`,
    tendermintRules.locking,
  );
const hasDecided = (node: NodeId, value: Plain): ScriptStep =>
  until(
    [{ node, field: 'decisions.1', is: value }],
    `${node} never decides ${JSON.stringify(value)}`,
    tendermintRules.deciding,
  );

/** What this validator proposes by itself in a round of height 1. */
const valueOf = (node: NodeId, round: number): string => `block 1 of ${node}, round ${round}`;
const nil = (round: number) => votesOn(null, round);

const byHand = (
  name: string,
  puppet: NodeId,
  script: readonly ScriptStep[],
  more: Partial<Scenario> = {},
): Scenario => ({
  name,
  servers: 4,
  adversaries: { [puppet]: { do: 'puppet' } },
  manualTimers: timersOf(6),
  script: [...script, calm],
  ...more,
});

/** The round ends without a decision: S1, S3 and S4 have precommitted, the puppet nil. */
const ends = (puppet: NodeId, round: number, nodes: readonly NodeId[]): readonly ScriptStep[] => [
  ...say(puppet, nodes, nil(round).precommit(puppet)),
  calm,
  ...timeUp(nodes, 'precommit', round),
  calm,
];

const first = votesOn(valueOf('S1', 0), 0);

/** S4 alone has locked S1’s value in round 0, for S4’s prevote comes late to the others; all three are in round 1, which the puppet S2 leads. */
const lockedAlone = (then: readonly ScriptStep[]): readonly ScriptStep[] => [
  ...hold(['S4'], ['S1', 'S3']),
  note('S4 hears all, and nobody hears S4'),
  calm,
  isLocked('S4', 0),
  ...say('S2', ['S1', 'S3'], nil(0).prevote('S2')),
  calm,
  ...timeUp(['S1', 'S3'], 'prevote', 0),
  calm,
  ...ends('S2', 0, ['S4']),
  ...say('S2', ['S1', 'S3'], nil(0).precommit('S2')),
  calm,
  ...timeUp(['S1', 'S3'], 'precommit', 0),
  calm,
  release,
  calm,
  ...then,
];

const claimed = votesOn('B', 1, { validRound: 0 });
const fresh = votesOn('B', 1);

/** S4 has seen prevotes of three for S1's value in round 0, late; in round 1 it locks S2's. Then S3 proposes the old one. */
const oldPolka = byHand('S4 has locked the value of round 1, and S3 proposes that of round 0, as valid there', 'S3', [
  note('S1’s proposal comes too late to S4'),
  ...timeUp(['S4'], 'propose', 0),
  ...hold(['S1', 'S2'], ['S4']),
  calm,
  ...say('S3', ['S1', 'S2', 'S4'], nil(0).prevote('S3')),
  calm,
  ...timeUp(['S1', 'S2'], 'prevote', 0),
  release,
  calm,
  ...timeUp(['S4'], 'prevote', 0),
  calm,
  ...say('S3', ['S4'], first.prevote('S3')),
  note('only S4 knows that three have prevoted S1’s value'),
  ...ends('S3', 0, ['S1', 'S4']),
  ...hold(['S4'], ['S1', 'S2']),
  ...ends('S3', 0, ['S2']),
  calm,
  isLocked('S4', 1),
  ...say('S3', ['S1', 'S2'], nil(1).prevote('S3')),
  calm,
  ...timeUp(['S1', 'S2'], 'prevote', 1),
  calm,
  ...ends('S3', 1, ['S4']),
  ...say('S3', ['S4'], votesOn(valueOf('S1', 0), 2, { validRound: 0 }).proposal('S3')),
]);

/** S1 decides its value in round 0; S4 has locked it, S3 has not, and two rounds later S3 proposes another. */
const nilPrevotes = byHand(
  'S1 has decided; S3 and S4 prevote nil for a round, and then S3 proposes another value',
  'S2',
  [
    note('S1’s proposal comes too late to S3'),
    ...timeUp(['S3'], 'propose', 0),
    ...hold(['S1', 'S4'], ['S3']),
    ...say('S2', ['S1', 'S4'], first.prevote('S2')),
    ...say('S2', ['S1'], first.precommit('S2')),
    hasDecided('S1', valueOf('S1', 0)),
    isLocked('S4', 0),
    release,
    calm,
    ...timeUp(['S3'], 'prevote', 0),
    calm,
    ...ends('S2', 0, ['S3', 'S4']),
    ...timeUp(['S3', 'S4'], 'propose', 1),
    ...say('S2', ['S3', 'S4'], nil(1).prevote('S2')),
    calm,
    ...timeUp(['S3', 'S4'], 'prevote', 1),
    calm,
    ...say('S2', ['S3', 'S4'], nil(1).precommit('S2')),
    calm,
    ...timeUp(['S3', 'S4'], 'precommit', 1),
    calm,
    ...say(
      'S2',
      ['S3', 'S4'],
      ...[votesOn(valueOf('S3', 2), 2)].flatMap((vote) => [vote.prevote('S2'), vote.precommit('S2')]),
    ),
    calm,
  ],
);

// One correct validator among puppets: so the script knows what it hears, and when.

const alone = (
  node: NodeId,
  {
    powers,
    lastHeight = 1,
    ...more
  }: Pick<Scenario, 'name' | 'script' | 'manualTimers'> & {
    readonly powers?: readonly number[];
    readonly lastHeight?: number;
  },
): Scenario => ({
  servers: 4,
  f: 3,
  start: startWith(4, { lastHeight, ...(powers && { powers }) }),
  adversaries: Object.fromEntries(
    puppets.slice(0, 4).flatMap((id) => (id === node ? [] : [[id, { do: 'puppet' } as const]])),
  ),
  ...more,
});

const hears = (node: NodeId, ...messages: readonly Signed<TendermintMessage>[]): readonly ScriptStep[] =>
  messages.flatMap((message) => say(message.signer, [node], message));

/** Whoever has the proposal must not wait for it alone: what makes it valid never comes. */
const earlyLie = alone('S4', {
  name: 'before round 1 begins, S2 proposes a value there that was never valid',
  script: [
    ...hears(
      'S4',
      claimed.proposal('S2'),
      ...['S1', 'S2', 'S3'].flatMap((id) => [nil(0).prevote(id), nil(0).precommit(id)]),
    ),
    untilTimeIsUp(
      [
        { node: 'S4', field: 'round', is: 1 },
        { node: 'S4', field: 'step', is: 'prevote' },
      ],
      'S4 waits for ever in step propose of round 1',
      tendermintRules.timeouts,
    ),
  ],
});

/** Its own prevote is the one with which more than two thirds have prevoted, and nobody says anything after it. */
const lastToVote = alone('S2', {
  name: 'S2 has more than half of the power, proposes in round 1, and is the last one to prevote there',
  powers: [1, 4, 1, 1],
  script: [
    ...hears('S2', votesOn('A', 1).prevote('S1'), nil(1).prevote('S3'), nil(0).prevote('S1'), nil(0).precommit('S1')),
    untilTimeIsUp(
      [
        { node: 'S2', field: 'round', is: 1 },
        { node: 'S2', field: 'step', is: 'precommit' },
      ],
      'S2 waits for ever in step prevote of round 1',
      tendermintRules.everyOrder,
    ),
  ],
});

/** While this validator writes, it hears all that; what it does when it has written must fit what it has done since. */
const whileWriting = (node: NodeId, ...meanwhile: readonly (readonly ScriptStep[])[]): readonly ScriptStep[] => [
  { do: 'slow-disk', node, byMs: 3000 },
  ...meanwhile.flatMap((steps) => [...steps, wait(10)]),
  { do: 'slow-disk', node, byMs: 0 },
  wait(4000),
];

const [old, next, nextNil] = [votesOn('A', 0), votesOn('A', 0, { height: 2 }), votesOn(null, 0, { height: 2 })];
const [later, latest] = ['A', 'B'].map((value) => votesOn(value, 1, { height: 2 })) as [typeof old, typeof old];
/** It precommits nil when its time is up, and then hears of enough prevotes for A. */
const nilAtHeight2: readonly ScriptStep[] = [
  ...hears('S4', next.proposal('S2'), next.prevote('S1'), nextNil.prevote('S2'), nextNil.prevote('S3')),
  wait(600),
];
const decided = [old.proposal('S1'), old.precommit('S1'), old.precommit('S2'), old.precommit('S3')];

const slowDisks: readonly Scenario[] = [
  alone('S4', {
    name: 'S4 still writes what it has decided while it votes at the next height',
    lastHeight: 2,
    script: [
      // Twice: where handlers wait for each other, the copies have their turn when height 1 is over.
      ...whileWriting('S4', hears('S4', ...decided, ...decided), nilAtHeight2, hears('S4', next.prevote('S2'))),
      {
        do: 'expect',
        all: [{ node: 'S4', field: 'height', atMost: 2 }],
        otherwise: 'S4 has decided height 2, but the others have only precommitted at height 1',
        rule: tendermintRules.deciding,
      },
    ],
  }),
  alone('S4', {
    name: 'S4 still writes what it has decided while it comes to round 1 of the next height',
    lastHeight: 2,
    manualTimers: ['propose 2/1'],
    script: whileWriting(
      'S4',
      hears('S4', ...decided),
      nilAtHeight2,
      [...hears('S4', ...['S1', 'S2', 'S3'].map(nextNil.precommit)), wait(600)],
      hears('S4', next.prevote('S2')),
    ),
  }),
  alone('S2', {
    name: 'S2 still writes what it proposes at the next height while the others are in round 1',
    lastHeight: 2,
    script: whileWriting(
      'S2',
      hears('S2', nil(1).prevote('S1'), ...['S1', 'S3', 'S4'].map(old.precommit), old.proposal('S1')),
      hears('S2', later.proposal('S3'), latest.proposal('S3'), ...['S1', 'S3', 'S4'].map(latest.prevote)),
    ),
  }),
  alone('S4', {
    name: 'S4 still writes what it proposes in round 3 while it votes there',
    manualTimers: ['precommit 1/3'],
    script: whileWriting(
      'S4',
      hears('S4', ...['S1', 'S2', 'S3'].map(nil(3).precommit)),
      [
        ...hears('S4', votesOn(valueOf('S4', 3), 3).prevote('S1'), nil(3).prevote('S2'), nil(3).prevote('S3')),
        wait(1000),
      ],
      hears('S4', votesOn(valueOf('S4', 3), 3).prevote('S2')),
    ),
  }),
  alone('S4', {
    name: 'S4 still writes what it proposes in round 3 while the others are in round 5',
    script: whileWriting(
      'S4',
      hears(
        'S4',
        votesOn('A', 5).proposal('S2'),
        votesOn('B', 5).proposal('S2'),
        ...['S1', 'S2'].map(votesOn('B', 5).prevote),
        ...['S1', 'S2', 'S3'].map(nil(3).precommit),
      ),
      hears('S4', votesOn('B', 5).prevote('S3'), nil(5).precommit('S1')),
    ),
  }),
];

test('keeps to its lock, whatever is proposed', () =>
  playAll(
    [
      byHand(
        'S4 is locked, and the next proposer proposes a new value',
        'S2',
        lockedAlone(say('S2', ['S1', 'S3', 'S4'], fresh.proposal('S2'))),
      ),
      byHand(
        'S4 is locked, and the next proposer says that another value was valid',
        'S2',
        lockedAlone(say('S2', ['S1', 'S3', 'S4'], claimed.proposal('S2'))),
      ),
      byHand(
        'the same, and it has prevoted it itself',
        'S2',
        lockedAlone([
          ...say('S2', ['S4'], votesOn('B', 0).prevote('S2')),
          ...say('S2', ['S1', 'S3', 'S4'], claimed.proposal('S2')),
        ]),
      ),
      oldPolka,
      nilPrevotes,
    ],
    2,
  ));

// One round, and more than two thirds.

const again = votesOn(valueOf('S1', 0), 1);

/** S1 alone precommits in round 0, S4 alone in round 1, and S2 in both. */
const twoRounds = byHand('S1 has precommitted a value in round 0, S4 in round 1, and the puppet in both', 'S2', [
  ...hold(['S3', 'S4'], ['S3', 'S4']),
  isLocked('S1', 0),
  ...say('S2', ['S3', 'S4'], nil(0).prevote('S2')),
  ...say('S2', ['S4'], first.precommit('S2')),
  calm,
  ...timeUp(['S3', 'S4'], 'prevote', 0),
  calm,
  release,
  calm,
  ...timeUp(['S1', 'S3', 'S4'], 'precommit', 0),
  note('in round 1 only S4 hears the others'),
  ...hold(['S1', 'S3', 'S4'], ['S1', 'S3']),
  ...say('S2', ['S1', 'S3', 'S4'], again.proposal('S2')),
  calm,
  ...say('S2', ['S4'], again.precommit('S2')),
]);

/** Nobody is faulty, and S3 is down: of three that is one too many. */
const twoOfThree: Scenario = {
  name: 'three validators, and one of them is down',
  servers: 3,
  script: [{ do: 'crash', node: 'S3' }, wait(2000)],
};

/** S4 comes to round 1 before it hears the precommits of round 0. */
const lateDecision = byHand('the precommits of round 0 come to S4 in round 1', 'S2', [
  ...hold(['S1', 'S3'], ['S4']),
  ...say('S2', ['S1', 'S3'], first.proposal('S2')),
  calm,
  ...timeUp(['S4'], 'propose', 0),
  ...say('S2', ['S1', 'S3'], first.prevote('S2'), first.precommit('S2')),
  hasDecided('S1', valueOf('S1', 0)),
  hasDecided('S3', valueOf('S1', 0)),
  ...timeUp(['S4'], 'precommit', 0),
  calm,
  ...say('S2', ['S4'], first.precommit('S2')),
  release,
  hasDecided('S4', valueOf('S1', 0)),
]);

test('decides by the votes of one round, whichever that is', () => playAll([twoRounds, twoOfThree, lateDecision], 2));

// Restarts.

const backAgain = (node: NodeId): readonly ScriptStep[] => [{ do: 'crash', node }, calm, { do: 'restart', node }, calm];

const [one, two] = [votesOn('A', 0), votesOn('B', 0)];

const votesAgain = byHand('S4 has prevoted one value, crashes, and is told of another', 'S1', [
  ...say('S1', ['S4'], one.proposal('S1')),
  calm,
  ...backAgain('S4'),
  ...say('S1', ['S4'], two.proposal('S1')),
]);
const givesUpAgain = byHand('S4 has prevoted nil, crashes, and is told of a value', 'S1', [
  ...timeUp(['S4'], 'propose', 0),
  calm,
  ...backAgain('S4'),
  ...say('S1', ['S4'], two.proposal('S1')),
]);
/** When only the proposal of round 1 is on its disk, nothing there but the round says that it has voted in an earlier one. */
const goesBack = byHand(
  'S2 has prevoted a value in round 0, crashes as soon as it has proposed in round 1, and is told of another value of round 0',
  'S1',
  [
    ...say('S1', ['S2'], one.proposal('S1')),
    calm,
    ...timeUp(['S3', 'S4'], 'propose', 0),
    ...say('S1', ['S2', 'S3', 'S4'], nil(0).prevote('S1')),
    calm,
    ...say('S1', ['S2'], nil(0).precommit('S1')),
    { do: 'crash', node: 'S2', afterEffects: 2 },
    ...timeUp(['S2'], 'precommit', 0),
    calm,
    ...backAgain('S2'),
    ...say('S1', ['S2'], two.proposal('S1')),
  ],
);
const precommitsAgain = byHand(
  'S4 has precommitted a value, crashes, and its time is up',
  'S2',
  lockedAlone([]).flatMap((step) =>
    step.do === 'until' && step.all[0]?.field === 'lockedRound'
      ? [step, calm, ...backAgain('S4'), ...timeUp(['S4'], 'prevote', 0), calm]
      : [step],
  ),
);
const locksLost = byHand(
  'S4 is locked, crashes, and the next proposer proposes a new value',
  'S2',
  lockedAlone([...backAgain('S4'), ...say('S2', ['S1', 'S3', 'S4'], fresh.proposal('S2'))]),
);
/** It crashes in its precommit's round; only what was on disk when that left can tell it. */
const locksLostInItsRound = byHand(
  'S4 crashes as soon as it has precommitted, and the next proposer proposes a new value',
  'S2',
  [
    ...lockedAlone([]).flatMap((step) =>
      step.do === 'until' && step.all[0]?.field === 'lockedRound' ? [step, calm, ...backAgain('S4')] : [step],
    ),
    ...say('S2', ['S1', 'S3', 'S4'], fresh.proposal('S2')),
  ],
);

/** Where the vote and the lock are two writes, one of these crashes comes between them. */
const lockWrittenLate = (afterEffects: number): Scenario =>
  alone('S4', {
    name: `S4 crashes ${afterEffects} effects after the prevote that makes it lock, and the next proposer proposes a new value`,
    manualTimers: timersOf(6),
    script: [
      ...hears('S4', one.proposal('S1'), one.prevote('S1')),
      calm,
      { do: 'crash', node: 'S4', afterEffects },
      ...hears('S4', one.prevote('S2')),
      calm,
      ...backAgain('S4'),
      ...hears('S4', ...['S1', 'S2', 'S3'].map(nil(0).precommit)),
      calm,
      ...timeUp(['S4'], 'precommit', 0),
      ...hears('S4', fresh.proposal('S2')),
      calm,
    ],
  });

/** It locks "A" in round 0, which these precommits end without a decision. In round 1 no proposal comes, so it prevotes nil. */
const lockedIntoRound1 = (node: NodeId, precommits: readonly Signed<TendermintMessage>[]): readonly ScriptStep[] => [
  ...hears(node, one.proposal('S1'), one.prevote('S1'), one.prevote('S2')),
  isLocked(node, 0),
  ...hears(node, ...precommits),
  calm,
  ...timeUp([node], 'precommit', 0),
  calm,
  ...timeUp([node], 'propose', 1),
];

/** Round 1 ends, and it is the turn of S3. */
const toRound2: readonly ScriptStep[] = [
  ...hears('S3', ...['S1', 'S2', 'S4'].map(nil(1).precommit)),
  calm,
  ...timeUp(['S3'], 'precommit', 1),
  until([{ node: 'S3', field: 'round', is: 2 }], 'S3 never begins round 2', tendermintRules.timeouts),
  calm,
];

/**
 * Line 36 sets the valid value after the precommit, so only the next vote is sure to take it to disk: S3 crashes after that one.
 * The others then decide A, which S3 can only know from its own proposal.
 */
const validLost = alone('S3', {
  name: 'S3 has locked a value in round 0, prevotes in round 1, crashes, and proposes in round 2',
  manualTimers: timersOf(6),
  script: [
    ...lockedIntoRound1('S3', ['S1', 'S2', 'S4'].map(nil(0).precommit)),
    calm,
    ...backAgain('S3'),
    ...toRound2,
    ...hears('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).precommit)),
    until(
      [{ node: 'S3', field: 'decisions.1', is: 'A' }],
      '"A" was the valid value of S3 before its crash, but S3 doesn’t propose and decide it in round 2',
      tendermintRules.keeping,
    ),
  ],
});

/** Code that sets the valid value only when its precommit is written finds itself in another round by then. */
const validOvertaken = alone('S3', {
  name: 'round 0 ends while S3 writes its precommit to a slow disk; it proposes in round 2',
  manualTimers: timersOf(6),
  script: [
    ...hears(
      'S3',
      one.proposal('S1'),
      one.prevote('S1'),
      one.precommit('S2'),
      nil(0).precommit('S1'),
      nil(0).precommit('S4'),
    ),
    calm,
    { do: 'slow-disk', node: 'S3', byMs: 50 },
    ...hears('S3', one.prevote('S2')),
    isLocked('S3', 0),
    ...timeUp(['S3'], 'precommit', 0),
    { do: 'slow-disk', node: 'S3', byMs: 0 },
    calm,
    ...toRound2,
    ...hears('S3', ...['S1', 'S2', 'S4'].map(votesOn('A', 2).prevote)),
    until(
      [{ node: 'S3', field: 'lockedRound', is: 2 }],
      'S3 has locked "A" in round 0, which makes it the valid value, but S3 doesn’t propose it and lock it again in round 2',
      tendermintRules.proposing,
    ),
  ],
});

const undecided = [nil(0).precommit('S1'), nil(0).precommit('S2'), one.precommit('S3')];

/** Whoever notes on disk that it has started a timeout never starts it again. */
const timeoutLost = alone('S4', {
  name: 'S4 starts the precommit timeout, precommits, and crashes; then it hears the same precommits again',
  manualTimers: timersOf(6),
  script: [
    ...hears('S4', one.proposal('S1'), ...undecided),
    calm,
    ...hears('S4', ...['S1', 'S2', 'S3'].map(nil(0).prevote)),
    calm,
    ...backAgain('S4'),
    ...hears('S4', ...undecided),
    { do: 'free-timers' },
    untilTimeIsUp(
      [{ node: 'S4', field: 'round', is: 1 }],
      'The crash has ended the precommit timeout of S4, and S4 never starts it again',
      tendermintRules.rounds,
    ),
  ],
});

/** S4 becomes the last one needed to decide when a prevote comes late. What it decides then rests on its own precommit, which has to be on disk before. */
const decidesTooSoon = byHand(
  'S4’s own precommit is the last one needed to decide, and S4 crashes before its slow disk has it',
  'S2',
  [
    note('S1’s proposal comes too late to S3'),
    ...hold(['S1', 'S4'], ['S3']),
    ...timeUp(['S3'], 'propose', 0),
    ...say('S2', ['S1'], first.prevote('S2')),
    ...say('S2', ['S4'], first.precommit('S2')),
    isLocked('S1', 0),
    calm,
    { do: 'slow-disk', node: 'S4', byMs: 1000 },
    ...say('S2', ['S4'], first.prevote('S2')),
    calm,
    { do: 'crash', node: 'S4' },
    { do: 'slow-disk', node: 'S4', byMs: 0 },
    { do: 'restart', node: 'S4' },
    calm,
    release,
    // S4 has lost this one in the crash, and needs three prevotes to start its timeout.
    ...say('S2', ['S4'], nil(0).prevote('S3')),
    ...say('S2', ['S3', 'S4'], nil(0).prevote('S2'), nil(0).precommit('S2')),
    calm,
    ...timeUp(['S3', 'S4'], 'prevote', 0),
    calm,
    ...timeUp(['S3', 'S4'], 'precommit', 0),
    calm,
    note('S4 and S3 are free to take another value'),
    ...say('S2', ['S3', 'S4'], fresh.proposal('S2'), fresh.prevote('S2'), fresh.precommit('S2')),
  ],
);

const others: readonly NodeId[] = ['S2', 'S3', 'S4'];

/** Nobody is left to take the others along: each must start its own timeout again. Whoever proposes first at this height is of no help. */
const powerCut = (during: string, before: readonly ScriptStep[], height = 1): Scenario => {
  const proposer = `S${height}`;
  const correct = ['S1', ...others].filter((id) => id !== proposer);
  return {
    ...chain(),
    ...inTheEnd,
    name: `the power fails while all wait for ${during}; ${proposer} is faulty`,
    network: {},
    adversaries: { [proposer]: { do: 'puppet' } },
    manualTimers: timersOf(1, height),
    script: [
      ...before,
      calm,
      ...correct.map((node): ScriptStep => ({ do: 'crash', node })),
      calm,
      { do: 'free-timers' },
      ...correct.map((node): ScriptStep => ({ do: 'restart', node })),
    ],
  };
};

const powerCuts: readonly Scenario[] = [
  powerCut('a proposal', []),
  powerCut('more prevotes', [...timeUp(['S3', 'S4'], 'propose', 0), ...say('S1', ['S2'], one.proposal('S1'))]),
  powerCut('more precommits', timeUp(others, 'propose', 0)),
  powerCut(
    'a proposal at height 2',
    ['S1', 'S3', 'S4'].map((node) =>
      until([{ node, field: 'height', is: 2 }], `${node} never decides`, tendermintRules.deciding),
    ),
    2,
  ),
];

test('is the same validator after a restart', () =>
  playAll(
    [
      votesAgain,
      givesUpAgain,
      goesBack,
      precommitsAgain,
      locksLost,
      locksLostInItsRound,
      ...[2, 4].map(lockWrittenLate),
      validLost,
      timeoutLost,
      decidesTooSoon,
      ...powerCuts,
      {
        ...chain(),
        ...inTheEnd,
        name: 'validators crash and come back',
        faults: { kinds: ['crash'], episodes: 8, forMs: 1600 },
      },
      {
        ...chain(),
        ...inTheEnd,
        name: 'validators crash and come back; S2 tells some something else',
        adversaries: { S2: { do: 'equivocate', to: ['S1', 'S3'] } },
        faults: { kinds: ['crash', 'slow-disk'], episodes: 8, forMs: 1600 },
      },
    ],
    4,
  ));

/** With S2 silent it takes all three to go on, and the others have never heard S4. */
const neverLeft: Scenario = {
  ...chain(),
  name: 'S4 prevotes, nobody hears it, and it crashes; S2 says nothing',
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
      'S4 never prevotes what S1 proposes',
      tendermintRules.prevoting,
    ),
    calm,
    { do: 'crash', node: 'S4' },
    calm,
    { do: 'heal' },
    { do: 'restart', node: 'S4' },
    until(
      [{ node: 'S1', field: 'decisions.1', is: valueOf('S1', 0) }],
      'S4 is back, and nobody ever hears what it had signed',
      tendermintRules.keeping,
    ),
  ],
};

/** Its last votes aren't enough: a value can be decided by the precommits of any round. */
const earlierRound = alone('S4', {
  name: 'S4 precommits a value in round 0 and nil in round 1, and crashes; then it hears of two more precommits of round 0',
  manualTimers: timersOf(6),
  script: [
    ...lockedIntoRound1('S4', [one.precommit('S1'), nil(0).precommit('S3')]),
    ...hears('S4', ...['S1', 'S2', 'S3'].map(nil(1).prevote)),
    calm,
    ...backAgain('S4'),
    ...hears('S4', one.proposal('S1'), one.precommit('S1'), one.precommit('S2')),
    until(
      [{ node: 'S4', field: 'decisions.1', is: 'A' }],
      'With the one that it signed before its crash, S4 has three precommits for "A" in round 0, and yet it doesn’t decide',
      tendermintRules.keeping,
    ),
  ],
});

test('says again after a restart what may never have left', async () => {
  await playAll([neverLeft], 3);
  await playAll([earlierRound], 1);
});
