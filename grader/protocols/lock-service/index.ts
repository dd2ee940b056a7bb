import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { lockCheckers } from './checkers.ts';
import { lockServiceFactory } from './factory.ts';
import { lockAdapter } from './presentation.ts';
import { explainRaftStall } from '../raft/stall.ts';

/** Leases and fencing tokens on Raft, for the `lock-service` elective. */
export const lockService = {
  name: 'Lock service',
  factories: [lockServiceFactory],
  checkers: lockCheckers,
  presentation: {
    recognizes: (state) => 'fences' in state || 'lockPhase' in state,
    adapter: lockAdapter,
    explainStall: defineStallExplainer(explainRaftStall),
  },
} satisfies Protocol;
