import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { vrCheckers } from './checkers.ts';
import { viewstampedFactory } from './factory.ts';
import { vrAdapter } from './presentation.ts';
import { explainVrStall } from './stall.ts';

/** Viewstamped Replication without a disk, for the `viewstamped` elective. */
export const viewstamped = {
  name: 'Viewstamped Replication',
  factories: [viewstampedFactory],
  checkers: vrCheckers,
  presentation: {
    recognizes: (state) => 'lastNormalView' in state,
    adapter: vrAdapter,
    explainStall: defineStallExplainer(explainVrStall),
  },
} satisfies Protocol;
