import { frozenCopy, isEqual } from '../../harness/kernel/plain.ts';
import type { KvOperation, KvOutcome } from '../../harness/node/kv.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { ClientCommand } from './messages.ts';
import { entryOf, lastIndexOf, offsetOf, type RaftCopy, type RaftDisk } from './reading.ts';
import type { Index, LogEntry } from './state.ts';
import { stationsOf, type Standing } from '../../harness/cluster/stations.ts';

type States = ReadonlyMap<NodeId, RaftCopy>;

/** Of those who believe that they lead, the one of the highest term. */
export function leaderOf(states: States): NodeId | undefined {
  let leader: NodeId | undefined;
  let highest = -1;
  for (const [id, state] of states) {
    if (state.role !== 'leader' || state.currentTerm <= highest) continue;
    leader = id;
    highest = state.currentTerm;
  }
  return leader;
}

/** True when the server knows this command to be committed; a log that was cut off may not show it. */
export function holdsCommitted(state: RaftCopy, request: ClientCommand, appliedAt?: Index): boolean {
  if (appliedAt !== undefined && state.commitIndex >= appliedAt) return true;
  for (let index = Math.min(state.commitIndex, lastIndexOf(state)); index > offsetOf(state); index--) {
    if (isEqual(entryOf(state, index)?.command, request.command)) return true;
  }
  return false;
}

function explainLack(node: NodeId, states: States): string {
  const leader = leaderOf(states);
  if (leader === undefined) return 'no server leads';
  const state = states.get(node);
  const led = states.get(leader);
  if (!state || !led) return `${node} is down`;
  if (lastIndexOf(state) !== lastIndexOf(led)) {
    return `${node}'s log ends at ${lastIndexOf(state)}, the leader ${leader}'s at ${lastIndexOf(led)}`;
  }
  return `${node} has commitIndex ${state.commitIndex}, though its log ends at ${lastIndexOf(state)} like that of the leader ${leader}`;
}

function whereIs(
  { command }: Partial<ClientCommand>,
  servers: readonly Standing<RaftCopy, RaftDisk>[],
): string | undefined {
  if (command === undefined) return undefined;
  const indexIn = (log: RaftDisk): Index =>
    offsetOf(log) + 1 + log.log.findLastIndex((entry) => isEqual(entry.command, command));
  const holder = servers.find(({ state }) => indexIn(state) > offsetOf(state));
  if (!holder) return 'no log has an entry of it';
  const index = indexIn(holder.state);
  const term = entryOf(holder.state, index)?.term;
  const isIn = (log: RaftDisk): boolean => entryOf(log, index)?.term === term;
  return stationsOf(`it is entry ${index} of term ${term ?? '?'}`, servers, {
    'in the log of': ({ state }) => isIn(state),
    'on the disk of': ({ disk }) => isIn(disk),
    'committed for': ({ state }) => state.commitIndex >= index,
    'applied by': ({ state }) => state.lastApplied >= index,
  });
}

/** How simulations look at Raft. */
export const raftView = {
  leader: leaderOf,
  holds: holdsCommitted,
  isOf: (entry: LogEntry, request: ClientCommand): boolean => isEqual(entry.command, request.command),
  lastRequest: { command: { op: 'put', key: 'last', value: 'done' } } satisfies ClientCommand,
  // That there is no such key, or another value, are results too.
  lastOperations: frozenCopy([
    { type: 'read', key: 'nowhere' },
    { type: 'write', key: 'last', value: 'done' },
    { type: 'cas', key: 'last', from: 'nothing', to: 'wrong' },
  ] satisfies KvOperation[]),
  isSuccess: (answer: KvOutcome): boolean => answer.type === 'ok',
  explainLack,
  whereIs,
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    source: 'Raft §5.3, §5.5',
  },
};
