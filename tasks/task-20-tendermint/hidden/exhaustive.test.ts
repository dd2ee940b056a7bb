import {
  explore,
  say,
  simulate,
  tendermintLies,
  tendermintRules,
  test,
  timersOf,
  votesOn,
  type Explored,
} from '#harness/suite';
import type { NodeId, Plain } from '#tasks/task-20-tendermint';

const checkers = ['TM-NO-EQUIV', 'LOCK', 'QUORUM', 'TM-AGREE'] as const satisfies Explored['checkers'];

type Setup = NonNullable<Explored['setup']>[number];

const messagesFor = (proposedValue: Plain, round: number, validRound = -1) =>
  votesOn(proposedValue, round, { validRound });
const fire = (nodes: readonly NodeId[], step: string, round: number): readonly Setup[] =>
  nodes.map((node) => ({ do: 'fire', node, timer: `${step} 1/${round}` }));
const correctValidators: readonly NodeId[] = ['S1', 'S3', 'S4'];

/** S1 proposes `lockedValue` in round 0. The Byzantine S2 is the proposer of round 1. */
const [lockedValue, otherValue] = ['block 1 of S1, round 0', 'B'];

const commonOptions: Pick<Explored, 'servers' | 'adversaries' | 'checkers' | 'statesMax' | 'runsMax' | 'anyTimerBut'> =
  {
    servers: 4,
    adversaries: { S2: { do: 'puppet' } },
    checkers,
    statesMax: 20_000,
    // A solution whose state depends on message order has too many states to explore fully.
    runsMax: 4000,
    // The solution chooses its timeouts, so timers may fire at any time. The exceptions are the gossip timer, the timer
    // that would end round 1, and the timers of round 0, which is over.
    anyTimerBut: ['gossip', 'precommit 1/1', ...timersOf(1)],
  };

/** Only S4 has locked S1's value in round 0. All three correct validators are in round 1. */
const onlyS4Locks: readonly Setup[] = [
  { do: 'deliver', among: correctValidators, until: { node: 'S4', field: 'lockedRound', is: 0 } },
  { do: 'deliver', among: ['S4'] },
  ...say('S2', ['S1', 'S3'], messagesFor(null, 0).prevote('S2')),
  ...fire(['S1', 'S3'], 'prevote', 0),
  { do: 'deliver', among: correctValidators },
  // S4's precommit was lost, and a validator needs three precommits to start the timeout.
  ...say('S2', ['S1', 'S3'], messagesFor(null, 0).precommit('S2')),
  ...fire(correctValidators, 'precommit', 0),
  { do: 'deliver', among: ['S4'] },
];

const reachRound1 = (...nodes: readonly NodeId[]): NonNullable<Explored['goals']> =>
  nodes.map((node) => ({
    node,
    when: [{ field: 'round', is: 1 }],
    otherwise: `${node} never reaches round 1`,
    rule: tendermintRules.rounds,
  }));

/** A validator that sends nothing violates no invariant, so each test also requires a decision. */
const requireDecision = (): Promise<void> =>
  simulate({ scenario: { name: 'four correct validators', servers: 4, settleWithinMs: 30_000 }, checkers, seeds: 1 });

test('keeps its lock in every message order, despite a Byzantine proposer', async () => {
  await explore({
    ...commonOptions,
    name: 'only S4 gets a prevote quorum in round 0, and S1 is down; in round 1, S2 proposes and votes for another value, with validRound -1 or 0; messages arrive at once or are lost',
    network: 'immediate',
    setup: [...onlyS4Locks, { do: 'crash', node: 'S1' }],
    may: [],
    lies: tendermintLies('S2', [messagesFor(otherValue, 1)], {
      proposes: [messagesFor(otherValue, 1), messagesFor(otherValue, 1, 0)],
      kinds: ['prevote'],
    }),
    goals: reachRound1('S3', 'S4'),
  });
  await explore({
    ...commonOptions,
    name: 'S2 proposes the value of round 0 or another value, only to S4; S4 may crash and restart at any moment',
    network: 'immediate',
    setup: [...onlyS4Locks, { do: 'crash', node: 'S1' }, { do: 'crash', node: 'S3' }],
    may: [
      { do: 'crash', nodes: ['S4'], times: 1 },
      { do: 'restart', nodes: ['S4'] },
    ],
    lies: tendermintLies('S2', [messagesFor(otherValue, 1), messagesFor(otherValue, 0)], {
      to: ['S4'],
      proposes: [messagesFor(otherValue, 1), messagesFor(otherValue, 1, 0), messagesFor(lockedValue, 1, 0)],
      kinds: ['prevote'],
    }),
    goals: reachRound1('S4'),
  });
  await requireDecision();
});

test('never signs conflicting votes, no matter when it crashes', async () => {
  await explore({
    ...commonOptions,
    name: 'S1 proposes one or two values to S4, and votes arbitrarily; S4 may crash and restart at any moment',
    anyTimerBut: ['gossip'],
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    setup: ['S2', 'S3'].map((node) => ({ do: 'crash', node })),
    may: [
      { do: 'crash', nodes: ['S4'], times: 2 },
      { do: 'restart', nodes: ['S4'] },
    ],
    lies: tendermintLies('S1', [messagesFor('A', 0), messagesFor(null, 0)], {
      to: ['S4'],
      proposes: [messagesFor('A', 0), messagesFor('B', 0)],
      kinds: ['prevote'],
    }),
    goals: [
      {
        node: 'S4',
        when: [{ field: 'step', is: 'prevote' }],
        otherwise: 'S4 never reaches the step prevote',
        rule: tendermintRules.prevoting,
      },
    ],
  });
  await requireDecision();
});
