import type { Message, NodeId } from '../../node/node.ts';
import { Broken, type Checker } from '../../trace/checker.ts';
import { ofCorrect } from './correct.ts';
import type { ProtocolTypes } from '../../trace/typed-events.ts';
import { defineChecker } from '../../trace/define-checker.ts';

/** A node's vote for the value `says` in a slot where it may vote only once. */
export interface SlotStatement {
  /** The slot, such as `prepare for sequence number 1 of view 0`. */
  readonly place: string;
  readonly says: string;
}

/** The value voted for, keyed by node and slot. */
type Memory = Readonly<Record<string, string>>;

/**
 * Checks that no correct node votes for two values in one slot. `voteOf` extracts the sender's own vote from a message,
 * and returns undefined for any other message, including a forwarded vote.
 */
export function noEquivocation(
  voteOf: (message: Message, node: NodeId) => SlotStatement | undefined,
  source: string,
): Checker {
  const checker = defineChecker<ProtocolTypes, Memory>({
    id: 'NO-EQUIV',
    name: 'A correct node never sends conflicting messages',
    source,
    initial: {},
    onSend(memory, { message }, node) {
      const vote = voteOf(message, node);
      if (vote === undefined) return memory;
      const key = `${node} ${vote.place}`;
      const previous = memory[key];
      if (previous === undefined) return { ...memory, [key]: vote.says };
      if (previous === vote.says) return memory;
      return new Broken({
        summary: `${node} sent conflicting messages as its ${vote.place}: first ${previous}, then ${vote.says}`,
        got: `two digests, ${previous} and ${vote.says}`,
        expected: 'only one digest, regardless of the messages that it receives',
        nodes: [node],
      });
    },
  });
  return ofCorrect(checker);
}
