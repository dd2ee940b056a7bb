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

/**
 * Checks that within a leader's term, matchIndex never decreases and nextIndex stays above it, so that replicated
 * entries are not probed again.
 */
export const replicationProgress = defineChecker<RaftTypes, null>({
  id: 'PROGRESS',
  name: 'nextIndex stays above matchIndex',
  source: 'Raft §5.3, Fig. 2 (nextIndex[], matchIndex[])',
  initial: null,
  onStep(noState, step) {
    const { node, after, changed } = step;
    if (after.role !== 'leader') return noState;
    if (!changed.includes('matchIndex') && !changed.includes('nextIndex')) return noState;
    const lowered = matchMonotonic.step(noState, step);
    if (lowered) return lowered;
    for (const [peer, matchIndex] of Object.entries(after.matchIndex)) {
      const nextIndex = after.nextIndex[peer];
      if (nextIndex !== undefined && nextIndex < 1) {
        return violation(
          `${node} lowered nextIndex[${peer}] below 1, but the log's first entry is entry 1`,
          `nextIndex[${peer}] = ${nextIndex}`,
          `nextIndex[${peer}] ≥ ${matchIndex + 1}`,
          node,
          peer,
        );
      }
      if (nextIndex !== undefined && nextIndex <= matchIndex) {
        return violation(
          `${node} has nextIndex ${nextIndex} for ${peer}, although the entries up to ${matchIndex} are already known to match`,
          `nextIndex[${peer}] ${nextIndex}, matchIndex[${peer}] ${matchIndex}`,
          `nextIndex[${peer}] ${matchIndex + 1} or more`,
          node,
          peer,
        );
      }
    }
    return noState;
  },
});

function violation(summary: string, got: string, expected: string, node: string, peer: string): Broken {
  return new Broken({ summary, got, expected, nodes: [node, peer], wrong: wrong.state('nextIndex', peer) });
}
