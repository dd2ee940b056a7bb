import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import { ask, timeout } from '../../harness/suite/scenarios/script.ts';
import type { Goal, Possibility } from '../../harness/explore/model.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Propose } from './messages.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { paxosRules } from './rules.ts';
import { stepsWithin } from '../raft/script.ts';

const { until } = stepsWithin(5000);

/** Builds a client's request to propose `v`. */
export const propose = (v: Plain): Propose => ({ propose: v });

/** Builds a test-scenario step that asks the proposer `node` to propose `v`. */
export const asks = (node: NodeId, v: Plain): ScriptStep => ask(node, propose(v));

export const retry = (node: NodeId): ScriptStep => timeout(node, 'retry');

/** Builds a step that waits up to 5,000 virtual ms for `node` to learn that `v` is chosen. */
export const learns = (node: NodeId, v: Plain): ScriptStep =>
  until(
    [{ node, field: 'chosen.v', is: v }],
    `${node} must learn that ${canonicalText(v)} is chosen`,
    paxosRules.progress,
  );

/**
 * Builds a step that cuts each listed proposer off from all acceptors except those listed for it. Other proposers keep
 * all their links.
 */
export function onlyHears(
  acceptors: readonly NodeId[],
  reachable: Readonly<Record<NodeId, readonly NodeId[]>>,
): ScriptStep {
  const cutLinks = Object.entries(reachable).flatMap(([proposer, linked]) =>
    acceptors.filter((id) => !linked.includes(id)).map((id) => [proposer, id] as const),
  );
  return {
    do: 'cut',
    links: cutLinks.flatMap(([proposer, acceptor]) => [[proposer, acceptor] as const, [acceptor, proposer] as const]),
  };
}

/** Lets a state-space exploration ask C1 to propose `first` and C2 to propose `second`, once each. */
export const bothPropose = (first: Plain, second: Plain): readonly Possibility[] => [
  { do: 'ask', nodes: ['C1'], message: propose(first), times: 1 },
  { do: 'ask', nodes: ['C2'], message: propose(second), times: 1 },
];

/** Requires an exploration to reach a state in which C1 has learned `v`. `otherwise` is the failure message. */
export const canLearn = (v: Plain): Goal => ({
  node: 'C1',
  when: [{ field: 'chosen.v', is: v }],
  otherwise: `C1 never records ${canonicalText(v)} in state.chosen`,
  rule: paxosRules.progress,
});
