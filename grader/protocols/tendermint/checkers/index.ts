import { noEquivocation, type SlotStatement } from '../../../harness/checkers/byzantine/no-equivocation.ts';
import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { Message, NodeId } from '../../../harness/node/node.ts';
import type { Checker } from '../../../harness/trace/checker.ts';
import { idText, formatRound } from '../accessors.ts';
import { ownMessage } from '../messages.ts';
import { tendermintAgreement } from './agreement.ts';
import { lock } from './lock.ts';
import { quorum } from './quorum.ts';

/** Tendermint's invariants, most specific first. */
export const tendermintCheckers = {
  'TM-NO-EQUIV': noEquivocation(tendermintStatementOf, 'Buchman, Kwon & Milosevic 2018, Algorithm 1'),
  LOCK: lock,
  QUORUM: quorum,
  'TM-AGREE': tendermintAgreement,
} as const satisfies Record<string, Checker>;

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
