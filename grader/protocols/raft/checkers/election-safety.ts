import type { Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { RaftTypes } from '../trace-types.ts';

/** Checks that at most one leader is elected per term. */
export const electionSafety = defineChecker<RaftTypes, Readonly<Record<Term, string>>>({
  id: 'ES',
  name: 'Election Safety',
  source: 'Raft §5.2, Fig. 3',
  initial: {},
  onStep(leaders, { node, after }) {
    if (after.role !== 'leader') return leaders;
    const term = after.currentTerm;
    const other = leaders[term];
    if (other === node) return leaders;
    if (other === undefined) return { ...leaders, [term]: node };
    return new Broken({
      summary: `${other} and ${node} are both leaders in term ${term}`,
      expected: `one leader in term ${term}`,
      got: `${other} and ${node}`,
      nodes: [other, node],
    });
  },
});
