import type { NodeId } from '../../../harness/node/node.ts';
import type { BallotNumber, PaxosEvent } from '../safety.ts';
import type { PlainModel } from './memoize-model.ts';

/**
 * A Paxos model for task 13's solution to explore, given as a list of transitions between named states. It starts in
 * the first transition's `from` state.
 */
export interface TransitionListSpec {
  readonly kind: 'listed';
  readonly acceptors: readonly NodeId[];
  readonly steps: readonly ListedTransition[];
}

export interface ListedTransition {
  readonly from: string;
  /** The events that this transition appends to the run's history. */
  readonly happened: readonly PaxosEvent[];
  readonly to: string;
}

/** Builds the model. A state holds its name (`at`); an event holds a ballot (`n`) and a transition's index (`step`). */
export function createTransitionListModel({
  acceptors,
  steps,
}: TransitionListSpec): PlainModel<{ readonly at: string }, { readonly n: BallotNumber; readonly step: number }> {
  return {
    acceptors,
    start: { at: steps[0]?.from ?? '' },
    events: ({ at }) =>
      steps.flatMap(({ from, happened }, step) => (from === at ? [{ n: happened[0]?.n ?? 1, step }] : [])),
    step: (_state, { step }) => {
      const { happened, to } = steps[step] as ListedTransition;
      return { state: { at: to }, happened };
    },
  };
}
