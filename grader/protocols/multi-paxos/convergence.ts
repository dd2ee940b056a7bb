import type { Convergence } from '../../harness/cluster/scenario.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { sendsIn } from '../../harness/trace/typed-events.ts';
import type { Ballot } from '../paxos/state.ts';
import type { ReplicaState, Slot } from './state.ts';
import type { MultiPaxosTypes } from './trace-types.ts';
import { raftConvergence } from '../raft/convergence.ts';

/** The highest slots for which a leader has begun phase 1 and phase 2 under its ballot. */
interface LastSlots {
  prepared: Slot;
  proposed: Slot;
}

/**
 * Every replica must execute the slots that the leader has executed, and those that it knows to be chosen. The leader
 * must execute the slots in which it has proposed. It must also execute the slots that any replica has executed, but
 * only up to the last slot that it has prepared, because it may delay phase 1 for a batch until a command needs it.
 */
export const multiPaxosConvergence: Convergence<Readonly<ReplicaState>> = {
  rule: { ...raftConvergence.rule, source: 'Paxos Made Simple §2.3, §3' },
  describeLag: (node, leader, states, events) => {
    const { lastApplied, chosen, ballot } = states.get(node) as ReplicaState;
    const next = lastApplied + 1;
    if (next in chosen) return `${node} knows the value chosen in slot ${next}, but has not executed it`;
    if (node === leader) {
      const { prepared, proposed } = lastSlotsOf(leader, ballot, events);
      if (next <= proposed)
        return `the leader ${leader} has proposed a value in slot ${proposed}, but has still not learned a chosen value for slot ${next}`;
      if (next > prepared) return undefined;
    }
    const ahead = [...states].find(([id, other]) => (node === leader || id === leader) && other.lastApplied >= next);
    if (!ahead) return undefined;
    const [id, other] = ahead;
    const nameOf = (server: NodeId): string => (server === leader ? `the leader ${server}` : server);
    return `${nameOf(node)} has executed only ${lastApplied} slots, while ${nameOf(id)} has executed ${other.lastApplied}; ${node} has not learned the value chosen in slot ${next}`;
  },
};

function lastSlotsOf(leader: NodeId, ballot: Ballot | null, events: readonly TraceEvent[]): LastSlots {
  const last: LastSlots = { prepared: 0, proposed: 0 };
  for (const { node, effect } of sendsIn<MultiPaxosTypes>(events)) {
    if (node !== leader) continue;
    const { message } = effect;
    if (message.type === 'prepare' && isEqual(message.n, ballot))
      last.prepared = Math.max(last.prepared, message.toSlot ?? Infinity);
    if (message.type === 'accept' && isEqual(message.n, ballot)) last.proposed = Math.max(last.proposed, message.slot);
  }
  return last;
}
