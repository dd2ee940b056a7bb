import { noEquivocation } from '../../../harness/checkers/byzantine/no-equivocation.ts';
import { tendermintAgreement } from './agreement.ts';
import { lock } from './lock.ts';
import { quorum } from './quorum.ts';
import { tendermintStatementOf } from './statement.ts';
import type { Checker } from '../../../harness/trace/checker.ts';

/** Tendermint's invariants, most specific first. */
export const tendermintCheckers = {
  'TM-NO-EQUIV': noEquivocation(tendermintStatementOf, 'Buchman, Kwon & Milosevic 2018, Algorithm 1'),
  LOCK: lock,
  QUORUM: quorum,
  'TM-AGREE': tendermintAgreement,
} as const satisfies Record<string, Checker>;
