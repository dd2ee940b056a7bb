import type { Checker } from '../../harness/trace/checker.ts';
import { agreement } from '../paxos/checkers/agreement.ts';
import { paxosDurability } from '../paxos/checkers/durability.ts';
import { oneValue } from '../paxos/checkers/one-value.ts';
import { perSlot } from './per-slot.ts';
import { promiseKept } from '../paxos/checkers/promise-kept.ts';
import { safeProposals } from '../paxos/checkers/safe-proposals.ts';
import { applyOrder } from '../raft/checkers/apply-order.ts';

/** The single-decree Paxos invariants, checked per slot, plus execution in slot order. */
export const multiPaxosCheckers = {
  'SLOT-DUR': perSlot(paxosDurability),
  'SLOT-PROMISE-MONO': perSlot(promiseKept),
  'SLOT-ONE-VALUE': perSlot(oneValue),
  'SLOT-P2C': perSlot(safeProposals),
  'SLOT-AGREE': perSlot(agreement),
  'SLOT-ORDER': {
    ...applyOrder,
    name: 'Chosen commands are executed in slot order, each slot once',
    source: 'Paxos Made Simple §3',
  },
} as const satisfies Record<string, Checker>;
