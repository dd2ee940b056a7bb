import { shuffled, type Random } from '../../../harness/kernel/random.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { range, sample } from './sampling.ts';

export const VALUES = ['X', 'Y', 'Z'];
const ACCEPTOR_COUNT = 5;
export const QUORUM = 3;

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

export interface Acceptor {
  readonly name: string;
  /** Every proposal that it has accepted, oldest first. Acceptors share these objects. */
  readonly accepted: readonly Proposal[];
}

/** Runs a few ballots of single-decree Paxos, in which most accept requests are lost. */
export function randomAcceptors(random: Random): readonly Acceptor[] {
  const acceptors = range(ACCEPTOR_COUNT).map((i) => ({ name: `S${i + 1}`, accepted: [] as Proposal[] }));
  const ownValues = shuffled(VALUES, random);
  let ballot = 0;
  for (let remaining = random.between(2, 4); remaining > 0; remaining--) {
    ballot += random.between(1, 2);
    const promisers = sample(random, acceptors, QUORUM);
    const proposal = { ballot, value: highestProposal(promisers)?.value ?? ownValues.pop() ?? random.pick(VALUES) };
    for (const { accepted } of sample(random, promisers, random.pick([1, 1, 1, 2, 2, 3]))) accepted.push(proposal);
  }
  return acceptors;
}

/** Returns the proposals that the acceptors' promises would report. */
export function latestProposals(acceptors: readonly Acceptor[]): readonly Proposal[] {
  return acceptors.flatMap(({ accepted }) => accepted.slice(-1));
}

export function highestProposal(acceptors: readonly Acceptor[]): Proposal | undefined {
  return latestProposals(acceptors).toSorted((a, b) => b.ballot - a.ballot)[0];
}

/** Returns every set of `size` acceptors. */
export function quorumsOf(acceptors: readonly Acceptor[], size = QUORUM): readonly (readonly Acceptor[])[] {
  if (size === 0) return [[]];
  return acceptors.flatMap((first, i) => quorumsOf(acceptors.slice(i + 1), size - 1).map((rest) => [first, ...rest]));
}

export function acceptorNames(acceptors: readonly Acceptor[]): string {
  return formatList(acceptors.map(({ name }) => name));
}
