import type { Convergence } from '../../harness/cluster/scenario.ts';
import { canonicalText, frozenCopy } from '../../harness/kernel/plain.ts';
import type { KvOperation, KvOutcome, KvRequest } from '../../harness/node/kv.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { defineView } from '../../harness/protocol/define.ts';
import { raftConvergence, raftView } from '../raft/view.ts';
import type { WholeRaftTypes } from './trace-types.ts';

type State = WholeRaftTypes['state'];
type States = ReadonlyMap<NodeId, State>;

const termOf = (state: State | undefined): number => state?.$status?.term ?? 0;
const lastAppliedOf = (state: State | undefined): number => state?.$status?.lastApplied ?? 0;

/** Returns the server that leads the highest term. */
export function leaderOf(states: States): NodeId | undefined {
  const leaders = [...states].filter(([, { $status }]) => $status?.isLeader);
  return leaders.sort(([, a], [, b]) => termOf(b) - termOf(a))[0]?.[0];
}

/** No other request has this value, so its entry can be recognized in any format. */
const LAST_VALUE = 'the final write';

function describeLag(node: NodeId, leader: NodeId, states: States): string | undefined {
  const [own, leaders] = [states.get(node), states.get(leader)];
  if (termOf(own) !== termOf(leaders))
    return `${node} is in term ${termOf(own)}, but ${leader} leads term ${termOf(leaders)}`;
  if (lastAppliedOf(own) < lastAppliedOf(leaders))
    return `${node} has lastApplied ${lastAppliedOf(own)}, but the leader ${leader} has ${lastAppliedOf(leaders)}`;
  return undefined;
}

function explainLack(node: NodeId, states: States): string {
  const leader = leaderOf(states);
  if (leader === undefined) return 'there is no leader';
  return (
    describeLag(node, leader, states) ??
    `the leader ${leader} got the final write, but no server has passed an entry that contains it to ctx.apply`
  );
}

const convergence: Convergence<State> = { rule: raftConvergence.rule, describeLag };

export const wholeRaftView = defineView<WholeRaftTypes, KvRequest, KvOutcome>({
  leader: leaderOf,
  holds: (state, _request, appliedAt = Infinity) => lastAppliedOf(state) >= appliedAt,
  isOf: (entry) => canonicalText(entry).includes(LAST_VALUE),
  lastRequest: { type: 'write', key: 'last', value: LAST_VALUE, clientId: 'C0', seq: 1 } satisfies KvRequest,
  // Reading the workloads' keys exposes a lost write.
  lastOperations: frozenCopy([
    { type: 'read', key: 'x' },
    { type: 'read', key: 'y' },
  ] satisfies KvOperation[]),
  isSuccess: ({ type }) => type === 'ok',
  serversMayIgnoreRequests: true,
  explainLack,
  liveness: raftView.liveness,
  convergence,
});
