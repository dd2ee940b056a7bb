import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { paxosCheckers } from './checkers/index.ts';
import { paxosFactory } from './factory.ts';
import { isPaxosState, paxosAdapter } from './adapter.ts';
import { observePaxos } from './observations.ts';
import { explainPaxosStall } from './stall.ts';

/**
 * Single-decree Paxos (tasks 11 to 13): how the grader builds its nodes, checks its invariants and displays its runs.
 */
export const paxos = {
  name: 'Paxos',
  factories: [paxosFactory],
  checkers: paxosCheckers,
  presentation: {
    recognizes: isPaxosState,
    adapter: paxosAdapter,
    explainStall: defineStallExplainer(explainPaxosStall),
    observe: ({ traces }) => ({ paxos: observePaxos(traces) }),
  },
} satisfies Protocol;
