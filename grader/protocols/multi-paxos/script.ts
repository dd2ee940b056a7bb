import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import { timeout } from '../../harness/suite/scenarios/script.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Ballot } from '../paxos/state.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { commandText } from '../raft/command-text.ts';
import type { Command } from '../raft/state.ts';
import { multiPaxosRules } from './rules.ts';
import { stepsWithin } from '../raft/script.ts';

/** Builds a ballot in the format of task 11's reference solution. */
export const roundOf = (round: number, id: NodeId = 'S1'): Ballot => ({ round, id });

/** Builds a put of key `x`, as request `seq` of `clientId`. */
export const write = (value: Plain, clientId = 'c1', seq = 1): Command => ({
  op: 'put',
  key: 'x',
  value,
  clientId,
  seq,
});
/** Builds a compare-and-swap of key `x`. */
export const swap = (expected: Plain, value: Plain, clientId = 'c1', seq = 1): Command => ({
  op: 'cas',
  key: 'x',
  expected,
  value,
  clientId,
  seq,
});
export const read = (clientId = 'c1', seq = 1): Command => ({ op: 'get', key: 'x', clientId, seq });
export const noop: Command = { op: 'noop' };

/** Returns builders for scenario steps that wait for replicas, each with a timeout of `withinMs`. */
export function replicasWithin(withinMs: number) {
  const { until } = stepsWithin(withinMs);
  const { progress } = multiPaxosRules;
  return {
    /** Fires the election timer of `node` and waits until it is the leader. */
    elect: (node: NodeId): readonly ScriptStep[] => [
      timeout(node, 'election'),
      until(
        [{ node, field: 'role', is: 'leader' }],
        `${node} must become the leader after its election timer fires`,
        progress,
      ),
    ],
    /** Waits until every node has applied at least `slots` slots. */
    executed: (nodes: readonly NodeId[], slots: number): ScriptStep =>
      until(
        nodes.map((node) => ({ node, field: 'lastApplied', atLeast: slots })),
        `${nodes.join(' and ')} must execute at least ${slots} ${slots === 1 ? 'slot' : 'slots'}, but the run got stuck before that`,
        progress,
      ),
    /** Waits until every node has accepted `v` in `slot`. */
    accepted: (nodes: readonly NodeId[], slot: number, v: Command): ScriptStep =>
      until(
        nodes.map((node) => ({ node, field: `accepted.${slot}.v`, is: v })),
        `${nodes.join(' and ')} must accept ${commandText(v)} in slot ${slot}`,
        progress,
      ),
  };
}
