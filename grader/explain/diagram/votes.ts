import { canonicalText } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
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

/** Remembers the votes that nodes send, even across crashes, to point out conflicting ones. */
export class OwnVotes {
  readonly #valuesBySlot = new Map<string, readonly string[]>();

  /** Records a vote. If it is a new conflict, returns a phrase such as `prevotes nil after prevoting A`. */
  record(message: Message, { voter, value }: ReceivedVote): string | undefined {
    // A vote's numbers identify its slot: the height and round, or the view and sequence number.
    const numbers = Object.entries(message).filter(([, field]) => typeof field === 'number');
    const slot = canonicalText([voter, message.type, Object.fromEntries(numbers)]);
    const earlier = this.#valuesBySlot.get(slot) ?? [];
    if (earlier.includes(value)) return undefined;
    this.#valuesBySlot.set(slot, [...earlier, value]);
    if (earlier.length === 0) return undefined;
    return `${message.type}s ${value} after ${gerundOf(message.type)} ${earlier.join(' and ')}`;
  }
}

/** Handles the verbs that name votes: prevote, precommit, prepare and commit. */
function gerundOf(verb: string): string {
  return `${verb.replace(/e$/, '').replace(/mit$/, 'mitt')}ing`;
}
