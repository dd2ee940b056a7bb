import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** Checks that a leader's matchIndex never decreases within its term. */
export const matchMonotonic = defineChecker<RaftTypes, null>({
  id: 'MATCH-MONO',
  name: 'A leader never lowers a matchIndex during its term',
  source: 'Raft Fig. 2 (matchIndex[])',
  initial: null,
  onStep(noState, { node, before, after, changed }) {
    if (after.role !== 'leader' || !changed.includes('matchIndex')) return noState;
    const isSameTerm = before.role === 'leader' && before.currentTerm === after.currentTerm;
    for (const [peer, matchIndex] of Object.entries(after.matchIndex)) {
      const previous = isSameTerm ? (before.matchIndex[peer] ?? 0) : 0;
      if (matchIndex < previous) {
        return new Broken({
          summary: `${node} lowered matchIndex[${peer}]`,
          got: `matchIndex[${peer}] ${previous} → ${matchIndex}`,
          expected: `${previous} or more while it leads term ${after.currentTerm}`,
          nodes: [node, peer],
          wrong: wrong.state('matchIndex', peer),
        });
      }
    }
    return noState;
  },
});
