import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { raftCheckers } from './checkers/index.ts';
import { raftFactory } from './factory.ts';
import { uncompactedLog } from './log.ts';
import { raftAdapter } from './adapter.ts';
import { observeRaft } from './observations/index.ts';
import { defaultApplyChannel, defaultLivePart } from './default-parts.ts';
import { explainRaftStall } from './stall.ts';

/** Raft (tasks 1 to 10): how the grader builds its nodes, checks its invariants and displays its runs. */
export const raft = {
  name: 'Raft',
  factories: [raftFactory],
  checkers: raftCheckers,
  // Objects that all nodes share. Isolated grading freezes them, so that a submission can't modify them.
  shared: [uncompactedLog, defaultLivePart, defaultApplyChannel],
  presentation: {
    recognizes: (state) => 'currentTerm' in state,
    adapter: raftAdapter,
    explainStall: defineStallExplainer(explainRaftStall),
    observe: observeRaft,
  },
} satisfies Protocol;
