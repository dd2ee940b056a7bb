import type { NodeId } from '../../../harness/node/node.ts';
import type { BallotNumber, PaxosEvent } from '../safety.ts';
import type { PlainModel } from './kept-model.ts';

/** A protocol whose every step is written down. Its states have names, and it begins in that of the first step. */
export interface Listed {
  readonly kind: 'listed';
  readonly acceptors: readonly NodeId[];
  readonly steps: readonly ListedStep[];
}

export interface ListedStep {
  readonly from: string;
  readonly happened: readonly PaxosEvent[];
  readonly to: string;
}

export function listedModel({
  acceptors,
  steps,
}: Listed): PlainModel<{ readonly at: string }, { readonly n: BallotNumber; readonly step: number }> {
  return {
    acceptors,
    start: { at: steps[0]?.from ?? '' },
    events: ({ at }) =>
      steps.flatMap(({ from, happened }, step) => (from === at ? [{ n: happened[0]?.n ?? 1, step }] : [])),
    step: (_state, { step }) => {
      const { happened, to } = steps[step] as ListedStep;
      return { state: { at: to }, happened };
    },
  };
}
