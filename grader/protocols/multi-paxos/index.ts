import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { multiPaxosCheckers } from './checkers.ts';
import { multiPaxosFactory } from './factory.ts';
import { isReplicaState, multiPaxosAdapter } from './adapter.ts';
import { explainMultiPaxosStall } from './stall.ts';

/** Multi-Paxos (task 14): how the grader builds its nodes, checks its invariants and displays its runs. */
export const multiPaxos = {
  name: 'Multi-Paxos',
  factories: [multiPaxosFactory],
  checkers: multiPaxosCheckers,
  presentation: {
    recognizes: isReplicaState,
    adapter: multiPaxosAdapter,
    explainStall: defineStallExplainer(explainMultiPaxosStall),
  },
} satisfies Protocol;
