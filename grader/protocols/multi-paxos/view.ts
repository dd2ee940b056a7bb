import { describeStages, type ServerSnapshot, type Convergence } from '../../harness/cluster/scenario.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { defineView } from '../../harness/protocol/define.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { sendsIn } from '../../harness/trace/typed-events.ts';
import { isBelow } from '../paxos/ballots.ts';
import type { Ballot } from '../paxos/state.ts';
import { raftConvergence } from '../raft/view.ts';
import type { ClientCommand } from '../raft/messages.ts';
import type { ReplicaState, Slot } from './state.ts';
import type { MultiPaxosTypes } from './trace-types.ts';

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

type States = ReadonlyMap<NodeId, Readonly<ReplicaState>>;

/** Returns the server in the leader role with the highest ballot. */
export function leaderOf(states: States): NodeId | undefined {
  let leader: NodeId | undefined;
  let highest: Ballot | null = null;
  for (const [id, { role, ballot }] of states) {
    if (role !== 'leader' || ballot === null || !isBelow(highest, ballot)) continue;
    leader = id;
    highest = ballot;
  }
  return leader;
}

function explainLag(node: NodeId, states: States): string {
  const leader = leaderOf(states);
  if (leader === undefined) return 'there is no leader';
  const state = states.get(node);
  const leaderState = states.get(leader);
  if (!state || !leaderState) return `${node} is down`;
  if (node === leader) return `the leader ${leader} has not executed a new command`;
  return `${node} has not executed a new command: its lastApplied is ${state.lastApplied}, and that of the leader ${leader} is ${leaderState.lastApplied}`;
}

function describeRequestProgress(
  { command }: Partial<ClientCommand>,
  servers: readonly ServerSnapshot<Readonly<ReplicaState>, Pick<ReplicaState, 'accepted'>>[],
): string | undefined {
  if (command === undefined) return undefined;
  const slots = servers.flatMap(({ state: { accepted, chosen } }) => [
    ...Object.entries(chosen).filter(([, value]) => isEqual(value, command)),
    ...Object.entries(accepted).filter(([, vote]) => isEqual(vote.v, command)),
  ]);
  const [first] = slots;
  if (!first) return 'no acceptor has accepted the command in any slot';
  const slot = Number(first[0]);
  const retries = slots.some(([other]) => Number(other) !== slot) ? ' (its retries are in other slots)' : '';
  return describeStages(`the command is in slot ${slot}${retries}`, servers, {
    'accepted by': ({ state }) => isEqual(state.accepted[slot]?.v, command),
    'on the disk of': ({ disk }) => isEqual(disk.accepted[slot]?.v, command),
    'learned as chosen by': ({ state }) => isEqual(state.chosen[slot], command),
    'applied by': ({ state }) => state.lastApplied >= slot,
  });
}

/** Lets the simulator find the Multi-Paxos leader, check progress and explain a stall. */
export const multiPaxosView = defineView<MultiPaxosTypes, ClientCommand>({
  leader: leaderOf,
  holds: (state: Readonly<ReplicaState>, _request: ClientCommand, appliedAt: number | undefined): boolean =>
    appliedAt !== undefined && state.lastApplied >= appliedAt,
  isOf: (entry: unknown, request: ClientCommand): boolean => isEqual(entry, request.command),
  lastRequest: { command: { op: 'put', key: 'last', value: 'done', clientId: 'last', seq: 1 } } satisfies ClientCommand,
  explainLack: explainLag,
  whereIs: describeRequestProgress,
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    statement: 'While a majority of the servers can communicate, they elect a leader and execute new commands',
    source: 'Paxos Made Simple §2.4, §3',
  },
  convergence: multiPaxosConvergence,
});
