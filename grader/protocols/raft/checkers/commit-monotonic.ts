import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** Checks that commitIndex never decreases, except on restart. */
export const commitMonotonic = defineChecker<RaftTypes, null>({
  id: 'COMMIT-MONO',
  name: "A running server's commitIndex never decreases",
  source: 'Raft Fig. 2 (volatile state)',
  initial: null,
  onStep(noState, { node, before, after }) {
    if (after.commitIndex >= before.commitIndex) return noState;
    return new Broken({
      summary: `${node} lowered its commitIndex`,
      got: `commitIndex ${before.commitIndex} → ${after.commitIndex}`,
      expected: `${before.commitIndex} or more`,
      nodes: [node],
      wrong: wrong.state('commitIndex'),
    });
  },
});
