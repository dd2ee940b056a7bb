import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { asRaftStep } from './raft-events.ts';

/** Checks that a leader's matchIndex never decreases within its term. */
export const matchMonotonic: Checker<null> = {
  id: 'MATCH-MONO',
  name: 'matchIndex increases monotonically',
  source: 'Raft Fig. 2 (matchIndex[])',
  // The kinds of trace event passed to `step`.
  hears: ['step'],
  start: null,
  step(noState, event) {
    const step = asRaftStep(event);
    if (step?.after.role !== 'leader' || !step.changed.includes('matchIndex')) return noState;
    const { node, before, after } = step;
    const isSameTerm = before.role === 'leader' && before.currentTerm === after.currentTerm;
    for (const [peer, matchIndex] of Object.entries(after.matchIndex)) {
      const previous = isSameTerm ? (before.matchIndex[peer] ?? 0) : 0;
      if (matchIndex < previous) {
        return new Broken({
          summary: `${node} lowered matchIndex[${peer}]`,
          got: `matchIndex[${peer}] ${previous} → ${matchIndex}`,
          expected: `${previous} or more while it leads term ${after.currentTerm}`,
          nodes: [node, peer],
        });
      }
    }
    return noState;
  },
};
