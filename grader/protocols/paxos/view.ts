import type { Propose, ProposeReply } from './messages.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';

/**
 * Defines progress for simulations of single-decree Paxos: every proposer must eventually learn the chosen value. There
 * is no leader, and acceptors need not catch up.
 */
export const paxosView = {
  leader: (): undefined => undefined,
  holds: (): boolean => true,
  isOf: (): boolean => false,
  lastRequest: null,
  lastOperations: [frozenCopy({ propose: 'last' } satisfies Propose)],
  isSuccess: (answer: Partial<ProposeReply> | undefined): boolean => answer?.chosen !== undefined,
  doublesClients: true,
  explainLack: (): string => '',
  liveness: { id: 'LIVE', name: 'Progress', source: 'Paxos Made Simple §2.4' },
};
