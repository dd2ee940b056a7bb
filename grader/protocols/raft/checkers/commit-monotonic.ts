import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { asRaftStep } from './raft-events.ts';

/** Checks that commitIndex never decreases, except on restart. */
export const commitMonotonic: Checker<null> = {
  id: 'COMMIT-MONO',
  name: 'commitIndex increases monotonically',
  source: 'Raft Fig. 2 (volatile state)',
  // The kinds of trace event passed to `step`.
  hears: ['step'],
  start: null,
  step(noState, event) {
    const step = asRaftStep(event);
    if (!step || step.after.commitIndex >= step.before.commitIndex) return noState;
    return new Broken({
      summary: `${step.node} lowered its commitIndex`,
      got: `commitIndex ${step.before.commitIndex} → ${step.after.commitIndex}`,
      expected: `${step.before.commitIndex} or more`,
      nodes: [step.node],
    });
  },
};
