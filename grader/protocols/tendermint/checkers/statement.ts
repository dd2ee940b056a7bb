import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { Message, NodeId } from '../../../harness/node/node.ts';
import { ownMessage } from '../messages.ts';
import { idText, formatRound } from '../accessors.ts';
import type { SlotStatement } from '../../../harness/checkers/byzantine/no-equivocation.ts';

/**
 * Describes a validator's own message for the equivocation checker. A validator may sign only one value (`says`) per
 * message type, height and round (`place`).
 */
export function tendermintStatementOf(message: Message, node: NodeId): SlotStatement | undefined {
  const signed = ownMessage(message, node);
  return (
    signed && {
      place: `${signed.type} for ${formatRound(signed)}`,
      says: signed.type === 'proposal' ? canonicalText(signed.value) : idText(signed.id),
    }
  );
}
