import type { Protocol } from '../../harness/protocol/protocol.ts';
import { commitKept } from './commit-kept.ts';
import { viewChangeFactory } from './factory.ts';
import { viewChangeAdapter } from './presentation.ts';
import { explainViewChangeStall } from './stall.ts';

/** PBFT with checkpoints and view changes, for the `view-change` elective. */
export const viewChange = {
  name: 'PBFT view change',
  factories: [viewChangeFactory],
  checkers: { 'COMMIT-KEPT': commitKept },
  presentation: {
    recognizes: (state) => 'checkpoint' in state && 'unstable' in state,
    adapter: viewChangeAdapter,
    explainStall: explainViewChangeStall,
  },
} satisfies Protocol;
