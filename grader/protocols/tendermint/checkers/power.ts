import { isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { isQuorum, powerOf } from '../accessors.ts';
import type { BeginEvent } from '../../../harness/trace/typed-events.ts';

/** Each validator's voting power, and which validators are faulty. */
export interface ValidatorSet {
  readonly powers: Readonly<Record<NodeId, number>>;
  readonly faulty: readonly NodeId[];
}

export const emptyValidatorSet: ValidatorSet = { powers: {}, faulty: [] };

export function validatorSetOf({ states, adversaries = {} }: BeginEvent): ValidatorSet {
  const config = Object.values(states)
    .map((state) => state['config'])
    .find(isRecord);
  return { powers: (config?.['powers'] ?? {}) as ValidatorSet['powers'], faulty: Object.keys(adversaries) };
}

/** Whether the correct `voters` and all faulty validators together hold more than two thirds of the power. */
export function mayBeQuorum({ powers, faulty }: ValidatorSet, voters: readonly NodeId[]): boolean {
  return isQuorum(powerOf(powers, [...voters, ...faulty]), powerOf(powers, Object.keys(powers)));
}
