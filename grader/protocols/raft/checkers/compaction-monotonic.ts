import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** Checks that no step decreases lastDiscardedIndex. */
export const compactionMonotonic = defineChecker<RaftTypes, null>({
  id: 'CUT-MONO',
  name: "A server's lastDiscardedIndex never decreases",
  source: 'Raft §7, Fig. 12',
  initial: null,
  onStep(noState, step) {
    const [before, after] = [step.before.lastDiscardedIndex, step.after.lastDiscardedIndex];
    if (after >= before) return noState;
    return new Broken({
      summary: `${step.node} lowered lastDiscardedIndex from ${before} to ${after}; the discarded entries are gone, so the remaining entries now have the wrong indices`,
      got: `lastDiscardedIndex ${before} → ${after}`,
      expected: `${before} or more`,
      nodes: [step.node],
      wrong: wrong.state('lastDiscardedIndex'),
    });
  },
});
