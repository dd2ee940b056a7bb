import { isEqual } from '../../harness/kernel/plain.ts';
import { multiPaxosConvergence } from './convergence.ts';
import type { ReplicaState } from './state.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isBelow } from '../paxos/ballots.ts';
import type { Ballot } from '../paxos/state.ts';
import type { ClientCommand } from '../raft/messages.ts';
import { describeStages, type ServerSnapshot } from '../../harness/cluster/stages.ts';
import { defineView } from '../../harness/protocol/define.ts';
import type { MultiPaxosTypes } from './trace-types.ts';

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
