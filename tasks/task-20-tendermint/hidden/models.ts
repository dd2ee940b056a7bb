import { say, tendermintRules, timersOf, votesOn, type Explored } from '#harness/suite';
import type { NodeId } from '#tasks/task-20-tendermint';
import { checkers } from './scenarios.ts';

type Setup = NonNullable<Explored['setup']>[number];

const fire = (nodes: readonly NodeId[], step: string, round: number): readonly Setup[] =>
  nodes.map((node) => ({ do: 'fire', node, timer: `${step} 1/${round}` }));

const correctValidators: readonly NodeId[] = ['S1', 'S3', 'S4'];

/** S1 proposes `lockedValue` in round 0. The Byzantine S2 is the proposer of round 1. */
export const [lockedValue, otherValue] = ['block 1 of S1, round 0', 'B'];

/** Four validators. By default, S2 is Byzantine, and sends only the messages in a model's `setup` and `lies`. */
export const commonOptions: Pick<
  Explored,
  'servers' | 'adversaries' | 'checkers' | 'statesMax' | 'runsMax' | 'anyTimerBut'
> = {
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
export const round1WithS4Locked: readonly Setup[] = [
  { do: 'deliver', among: correctValidators, until: { node: 'S4', field: 'lockedRound', is: 0 } },
  { do: 'deliver', among: ['S4'] },
  ...say('S2', ['S1', 'S3'], votesOn(null, 0).prevote('S2')),
  ...fire(['S1', 'S3'], 'prevote', 0),
  { do: 'deliver', among: correctValidators },
  // S4's precommit was lost, and a validator needs three precommits to start the timeout.
  ...say('S2', ['S1', 'S3'], votesOn(null, 0).precommit('S2')),
  ...fire(correctValidators, 'precommit', 0),
  { do: 'deliver', among: ['S4'] },
];

/** The goals that each of `nodes` prevotes in round 1. */
export const prevoteInRound1 = (...nodes: readonly NodeId[]): NonNullable<Explored['goals']> =>
  nodes.map((node) => ({
    node,
    when: [
      { field: 'round', is: 1 },
      { field: 'step', is: 'prevote' },
    ],
    otherwise: `${node} never prevotes in round 1`,
    rule: tendermintRules.prevoting,
  }));
