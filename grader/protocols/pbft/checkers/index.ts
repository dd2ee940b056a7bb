import { noEquivocation, type SlotStatement } from '../../../harness/checkers/byzantine/no-equivocation.ts';
import { unforged } from '../../../harness/checkers/byzantine/unforged.ts';
import type { Message, NodeId } from '../../../harness/node/node.ts';
import type { Checker } from '../../../harness/trace/checker.ts';
import { digestText, ownBallot, formatSlot } from '../accessors.ts';
import { accuracy } from './accuracy.ts';
import { pbftAgreement } from './agreement.ts';
import { execution } from './execution.ts';
import { preparedAgreement } from './prepared-agreement.ts';
import { rightResult } from './right-result.ts';

/**
 * PBFT's invariants, most specific first. `UNFORGED` applies to all nodes, the others only to correct ones.
 *
 * A single view hides some bugs. Counting the primary's prepare violates `PREP-AGREE` but not agreement. Executing on
 * 2f commits, or committing without a certificate, violates none of these; table tests catch those bugs.
 */
export const pbftCheckers = {
  UNFORGED: unforged,
  'NO-EQUIV': noEquivocation(pbftStatementOf, 'Castro & Liskov 1999, §4.2'),
  ACCURACY: accuracy,
  'PREP-AGREE': preparedAgreement,
  'BFT-AGREE': pbftAgreement,
  EXECUTION: execution,
  'BFT-RESULT': rightResult,
} as const satisfies Record<string, Checker>;

/**
 * Describes a replica's own pre-prepare, prepare or commit for the equivocation checker. A replica may sign only one
 * digest (`says`) per phase, view and sequence number (`place`).
 */
export function pbftStatementOf(message: Message, node: NodeId): SlotStatement | undefined {
  const ballot = ownBallot(message, node);
  return ballot && { place: `${ballot.type} for ${formatSlot(ballot)}`, says: digestText(ballot.digest) };
}
