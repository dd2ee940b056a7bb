import type { ReceivedVote } from '../../harness/protocol/diagram-adapter.ts';
import type { Tally } from './diagram.ts';

/** A diagram stores a node's tallies again at each change, so it lists only the latest. */
const TALLIES_MAX = 8;
const VALUES_MAX = 4;

/** Counts the votes that each node has received or cast since it last started. */
export class VoteTallies {
  /** Observing node → slot → value → voters. */
  readonly #votes = new Map<string, Map<string, Map<string, string[]>>>();
  readonly #orderByPlace = new Map<string, number>();

  record(node: string, { place, value, voter }: ReceivedVote): void {
    if (!this.#orderByPlace.has(place)) this.#orderByPlace.set(place, this.#orderByPlace.size);
    const places = this.#votes.getOrInsertComputed(node, () => new Map());
    const values = places.getOrInsertComputed(place, () => new Map());
    const voters = values.getOrInsertComputed(value, () => []);
    if (!voters.includes(voter)) voters.push(voter);
  }

  forget(node: string): void {
    this.#votes.delete(node);
  }

  latest(node: string): readonly Tally[] {
    return [...(this.#votes.get(node) ?? [])].slice(-TALLIES_MAX).map(([place, values]) => ({
      place,
      order: this.#orderByPlace.get(place) ?? 0,
      values: [...values].slice(-VALUES_MAX).map(([value, voters]) => ({ value, voters: voters.toSorted() })),
    }));
  }
}

export function formatTally({ values }: Tally): string {
  return values.map(({ value, voters }) => `${value}: ${voters.join(' ')}`).join(', ');
}
