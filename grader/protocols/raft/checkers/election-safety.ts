import type { NodeId } from '../../../harness/node/node.ts';
import type { Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

export type LeadersByTerm = Readonly<Record<Term, NodeId>>;

/** Checks that at most one leader is elected per term. */
export const electionSafety = defineChecker<RaftTypes, LeadersByTerm>({
  id: 'ES',
  name: 'Election Safety',
  statement: 'At most one leader is elected in each term',
  source: 'Raft §5.2, Fig. 3',
  initial: {},
  onStep: (leaders, { node, after }) =>
    after.role === 'leader' ? recordLeader(leaders, node, after.currentTerm) : leaders,
});

const wrongRole = wrong.state('role');

export function recordLeader(
  leaders: LeadersByTerm,
  node: NodeId,
  term: Term,
  roleFact = wrongRole,
): LeadersByTerm | Broken {
  const other = leaders[term];
  if (other === node) return leaders;
  if (other === undefined) return { ...leaders, [term]: node };
  return new Broken({
    summary: `${other} and ${node} are both leaders in term ${term}`,
    expected: `one leader in term ${term}`,
    got: `${other} and ${node}`,
    nodes: [other, node],
    wrong: { ...roleFact, node },
  });
}
