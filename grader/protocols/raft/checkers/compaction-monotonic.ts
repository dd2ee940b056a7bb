import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { offsetOf } from '../accessors.ts';
import { asRaftStep } from './raft-events.ts';

/** Checks that no step decreases lastDiscardedIndex. */
export const compactionMonotonic: Checker<null> = {
  id: 'CUT-MONO',
  name: 'What was cut off the log stays cut off',
  source: 'Raft §7, Fig. 12',
  // The kinds of trace event passed to `step`.
  hears: ['step'],
  start: null,
  step(noState, event) {
    const step = asRaftStep(event);
    if (!step) return noState;
    const [before, after] = [offsetOf(step.before), offsetOf(step.after)];
    if (after >= before) return noState;
    return new Broken({
      summary: `${step.node} had cut off its log up to entry ${before}, and now says that it begins after entry ${after}; the entries in between are gone, so those that follow get their indices`,
      got: `lastDiscardedIndex ${before} → ${after}`,
      expected: `${before} or more`,
      nodes: [step.node],
    });
  },
};
