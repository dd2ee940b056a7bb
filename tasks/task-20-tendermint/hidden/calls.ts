import { votesOn, type Call } from '#harness/suite';
import type { NodeId, Plain, Signed, TendermintMessage, ValidatorState } from '#tasks/task-20-tendermint';

export type Message = Signed<TendermintMessage>;

/** The fresh value that a validator proposes in a round of height 1. */
export const newValueOf = (node: NodeId, round: number): string => `block 1 of ${node}, round ${round}`;

export const valueOfS1 = newValueOf('S1', 0);

/** Builders of the votes for nil in a round of height 1. */
export const nil = (round: number) => votesOn(null, round);

/** Builders of the proposal and the votes for one value in one round. */
export const [aInRound0, bInRound0] = [votesOn('A', 0), votesOn('B', 0)];
export const bInRound1 = votesOn('B', 1);
export const bWithUnprovenValidRound = votesOn('B', 1, { validRound: 0 });
export const firstValueInRound0 = votesOn(valueOfS1, 0);
export const aAtHeight2 = votesOn('A', 0, { height: 2 });

/** The state of a validator that goes on to height 2 after its first decision. */
export const twoHeights: Partial<ValidatorState> = {
  config: { powers: { S1: 1, S2: 1, S3: 1, S4: 1 }, lastHeight: 2, gossip: false },
};

/** The state of a validator in a cluster with these voting powers, from S1 on. */
export function weighted(...powers: readonly number[]): Partial<ValidatorState> {
  return {
    config: {
      powers: Object.fromEntries(powers.map((power, i) => [`S${i + 1}`, power])),
      lastHeight: 1,
      gossip: false,
    },
  };
}

export const started: Call = { call: 'onStart' };
export const proposed = (message: unknown): Call => ({ call: 'onProposal', with: message });
const prevoted = (message: unknown): Call => ({ call: 'onPrevote', with: message });
const precommitted = (message: unknown): Call => ({ call: 'onPrecommit', with: message });
export const timedOut = (step: string, round: number, height = 1): Call => ({
  call: 'onTimeout',
  with: { step, height, round },
});

const proposers: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];

/** Delivers a proposal from the round's proposer at height 1. */
export const proposal = (value: Plain, round: number, validRound = -1): Call =>
  proposed(votesOn(value, round, { validRound }).proposal(proposers[round % 4] as NodeId));

/** Delivers a prevote from each validator. The value null stands for nil. */
export const prevotes = (value: Plain, round: number, ...validators: readonly NodeId[]): readonly Call[] =>
  validators.map((id) => prevoted(votesOn(value, round).prevote(id)));

export const precommits = (value: Plain, round: number, ...validators: readonly NodeId[]): readonly Call[] =>
  validators.map((id) => precommitted(votesOn(value, round).precommit(id)));

/** Leaves the calls' writes unfinished until the next call has started. Unlike `overlapping`, it delays no timers. */
export const withSlowWrite = (...calls: readonly Call[]): readonly Call[] =>
  calls.map((call) => ({ ...call, mayWait: true, defersWrites: true }));

/** Ends the round without a decision. */
export const endRound = (round: number): readonly Call[] => [
  ...precommits(null, round, 'S1', 'S2', 'S3'),
  timedOut('precommit', round),
];

/** S4 times out twice, and so prevotes and precommits nil. The prevote timeout needs three prevotes to start. */
export const timeOutVotes = (round: number): readonly Call[] => [
  timedOut('propose', round),
  ...prevotes(null, round, 'S2'),
  ...prevotes('C', round, 'S3'),
  timedOut('prevote', round),
];

/** Makes S4 lock `value` in `round`. */
export const locks = (value: Plain, round: number): readonly Call[] => [
  proposal(value, round),
  ...prevotes(value, round, 'S1', 'S2'),
];

/** Makes S4 lock A in round 0, and takes it to round 1. */
export const lockedOnA: readonly Call[] = [...locks('A', 0), ...endRound(0)];
