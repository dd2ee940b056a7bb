import { canonicalText } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ReceivedVote } from '../../harness/protocol/diagram-adapter.ts';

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
