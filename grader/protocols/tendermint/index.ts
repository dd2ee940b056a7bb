import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { tendermintCheckers } from './checkers/index.ts';
import { tendermintFactory } from './factory.ts';
import { isTendermintState, tendermintAdapter } from './adapter.ts';
import { explainExcessFaults, explainDisagreement } from './explain-failure.ts';
import { observeTendermint } from './observations.ts';
import { explainTendermintStall } from './stall.ts';

/** Tendermint (task 20): how the grader builds its nodes, checks its invariants and displays its runs. */
export const tendermint = {
  name: 'Tendermint',
  factories: [tendermintFactory],
  checkers: tendermintCheckers,
  presentation: {
    recognizes: isTendermintState,
    adapter: tendermintAdapter,
    explainStall: defineStallExplainer(explainTendermintStall),
    explainViolation: explainDisagreement,
    explainExcessFaults,
    observe: ({ traces }) => ({ tendermint: observeTendermint(traces) }),
  },
} satisfies Protocol;
