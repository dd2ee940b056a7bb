import { formatList } from '../../base/text/grammar.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import type { Term } from '../raft/state.ts';
import type { RaftTypes } from '../raft/trace-types.ts';
import type { Goal } from './parts.ts';

/*
 * Each requirement here follows from the goal's checker, so it holds for every attack. None says how to meet it.
 */

/** Names the first thing that a violation of the goal needs and the run lacks. The run must not violate the goal. */
export function describeShortfall(goal: Goal, events: readonly TraceEvent[], faulty: readonly NodeId[]): string {
  const ofCorrectNodes = events.filter((event) => 'node' in event && !faulty.includes(event.node));
  if (goal === 'AGREE') return agreementShortfall(ofCorrectNodes);
  const steps = ofCorrectNodes.filter((event) => event.kind === 'step') as unknown as readonly StepEvent<RaftTypes>[];
  const leaderSteps = steps.filter(({ after }) => after.role === 'leader');
  return goal === 'ES' ? electionShortfall(leaderSteps) : completenessShortfall(leaderSteps);
}

function electionShortfall(leaderSteps: readonly StepEvent<RaftTypes>[]): string {
  const need = 'It needs two correct leaders in one term';
  const leaders = [...new Set(leaderSteps.map(({ node }) => node))];
  if (leaders.length === 0) return `${need}, but no correct server becomes a leader.`;
  return leaders.length === 1
    ? `${need}, but ${leaders[0]} is the only correct server that becomes a leader.`
    : `${need}, but ${describeTerms(leaderSteps)}.`;
}

function completenessShortfall(leaderSteps: readonly StepEvent<RaftTypes>[]): string {
  const commits = leaderSteps.filter(({ before, after }) => after.commitIndex > before.commitIndex);
  if (commits.length === 0) return 'It needs a committed entry, but no correct leader commits one.';
  const term: Term = Math.min(...commits.map(({ after }) => after.currentTerm));
  const later = leaderSteps.filter(({ after }) => after.currentTerm > term);
  return later.length === 0
    ? `An entry is committed in term ${term}. The attack also needs a correct leader of a later term, but there is none.`
    : `It needs a later leader that lacks a committed entry. But ${describeTerms(later)} with every entry that a correct leader of an earlier term commits.`;
}

/** Such as `S1 leads term 1 and S2 leads terms 2 and 3`. */
function describeTerms(leaderSteps: readonly StepEvent<RaftTypes>[]): string {
  const termsByNode = new Map<NodeId, Set<string>>();
  for (const { node, after } of leaderSteps)
    termsByNode.set(node, (termsByNode.get(node) ?? new Set<string>()).add(String(after.currentTerm)));
  return formatList(
    [...termsByNode].map(
      ([node, terms]) => `${node} leads ${terms.size > 1 ? 'terms' : 'term'} ${formatList([...terms])}`,
    ),
  );
}

function agreementShortfall(events: readonly TraceEvent[]): string {
  const need = 'It needs two proposers that learn different values';
  const decisions = events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'decide'
      ? [{ node: event.node, value: event.departure.value }]
      : [],
  );
  const [first] = decisions;
  if (!first) return `${need}, but neither learns a value.`;
  return decisions.some(({ node }) => node !== first.node)
    ? `${need}, but both learn ${canonicalText(first.value)}.`
    : `${need}, but only ${first.node} learns a value.`;
}
