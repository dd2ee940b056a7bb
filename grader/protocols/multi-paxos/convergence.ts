import type { Convergence } from '../../harness/cluster/scenario.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import type { Ballot } from '../paxos/state.ts';
import type { MultiPaxosMessage } from './messages.ts';
import type { ReplicaState, Slot } from './state.ts';

/**
 * Every replica must execute the slots that the leader has executed, and those that it knows to be chosen. The leader
 * must execute what any replica has, as far as its phase 1 reaches: it may prepare a batch only when a command needs it.
 */
export const multiPaxosConvergence: Convergence<Readonly<ReplicaState>> = {
  rule: { id: 'CONVERGE', name: 'An idle cluster converges', source: 'Paxos Made Simple §2.3, §3' },
  describeLag: (node, leader, states, events) => {
    const { lastApplied, chosen, ballot } = states.get(node) as ReplicaState;
    const next = lastApplied + 1;
    if (next in chosen) return `${node} knows the value chosen in slot ${next}, but has not executed it`;
    const ahead = [...states].find(([id, other]) => (node === leader || id === leader) && other.lastApplied >= next);
    if (!ahead || (node === leader && next > lastPreparedSlot(leader, ballot, events))) return undefined;
    const [id, other] = ahead;
    const nameOf = (server: NodeId): string => (server === leader ? `the leader ${server}` : server);
    return `${nameOf(node)} has executed ${lastApplied} of the ${other.lastApplied} slots that ${nameOf(id)} has, and doesn’t know the value chosen in slot ${next}`;
  },
};

function lastPreparedSlot(leader: NodeId, ballot: Ballot | null, events: readonly TraceEvent[]): Slot {
  let last = 0;
  for (const event of events) {
    if (event.kind !== 'leave' || event.node !== leader || event.departure.kind !== 'send') continue;
    const message = event.departure.message as MultiPaxosMessage;
    if (message.type === 'prepare' && isEqual(message.n, ballot)) last = Math.max(last, message.toSlot ?? Infinity);
  }
  return last;
}
