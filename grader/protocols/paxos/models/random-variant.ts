import { randomFor, shuffled } from '../../../harness/kernel/random.ts';
import type { Deviation, VariantSpec } from './variant-model.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { Value } from '../safety.ts';

/**
 * A Paxos variant without acceptor names or proposed values. Those are randomized, so that a submission cannot
 * recognize which variant it is searching.
 */
export interface VariantTemplate {
  /** Number of acceptors. Defaults to 3. */
  readonly acceptors?: number;
  /** The ways in which the variant deviates from correct Paxos. */
  readonly habits?: readonly Deviation[];
  /** The 1-based number of the acceptor that has the deviations listed in `habits`. Defaults to 1. */
  readonly at?: number;
  /** For each ballot, the numbers of the acceptors that receive its prepare. The list repeats for further ballots. */
  readonly asks: readonly (readonly number[])[];
}

/** More ballots than any test asks to explore, so that a search that ignores its ballot limit faces far more states. */
const BALLOT_COUNT = 6;

const values: readonly Value[] = [
  'a',
  'b',
  'c',
  'x',
  'y',
  'z',
  'up',
  'down',
  'left',
  'right',
  0,
  1,
  2,
  7,
  -1,
  true,
  false,
  '',
  null,
];

/** Fills a template with random acceptor names and values. `purpose` names the random stream derived from `seed`. */
export function drawnProtocol(
  { acceptors = 3, habits = [], at = 1, asks }: VariantTemplate,
  seed: number,
  purpose: string,
): VariantSpec {
  const random = randomFor(seed, purpose);
  const names = shuffled(
    Array.from({ length: acceptors }, (_, i): NodeId => `S${i + 1}`),
    random,
  );
  const nameOf = (number: number): NodeId => names[number - 1] ?? '';
  return {
    // Marks a model that is defined by the rules of Paxos plus deviations.
    kind: 'ruled',
    acceptors: [...names].sort(),
    asks: Array.from({ length: BALLOT_COUNT }, (_, i) => (asks[i % asks.length] ?? []).map(nameOf)),
    values: shuffled(values, random).slice(0, BALLOT_COUNT),
    habits,
    at: nameOf(at),
  };
}
