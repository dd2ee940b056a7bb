import type { Message, NodeId } from '../../../harness/node/node.ts';
import { digestText, ownBallot, formatSlot } from '../accessors.ts';
import type { SlotStatement } from '../../../harness/checkers/byzantine/no-equivocation.ts';

/**
 * Describes a replica's own pre-prepare, prepare or commit for the equivocation checker. A replica may sign only one
 * digest (`says`) per phase, view and sequence number (`place`).
 */
export function pbftStatementOf(message: Message, node: NodeId): SlotStatement | undefined {
  const ballot = ownBallot(message, node);
  return ballot && { place: `${ballot.type} for ${formatSlot(ballot)}`, says: digestText(ballot.digest) };
}
