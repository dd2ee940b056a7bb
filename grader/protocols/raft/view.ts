import { frozenCopy, isEqual } from '../../harness/kernel/plain.ts';
import type { KvOperation, KvOutcome } from '../../harness/node/kv.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { ClientCommand } from './messages.ts';
import { entryOf, lastIndexOf, type RaftStateCopy, type RaftDisk } from './accessors.ts';
import { raftConvergence } from './convergence.ts';
import type { Index, LogEntry } from './state.ts';
import { valueAt, type Condition } from '../../harness/cluster/condition.ts';
import { describeStages, type ServerSnapshot } from '../../harness/cluster/stages.ts';
import { defineView } from '../../harness/protocol/define.ts';
import type { RaftTypes } from './trace-types.ts';

type States = ReadonlyMap<NodeId, RaftStateCopy>;

/** Returns the server in the leader role with the highest term. */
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

/**
 * Whether the server has committed the request. Pass its index as `appliedAt` if known, because compaction may have
 * discarded the entry.
 */
export function hasCommitted(state: RaftStateCopy, request: ClientCommand, appliedAt?: Index): boolean {
  if (appliedAt !== undefined && state.commitIndex >= appliedAt) return true;
  for (let index = Math.min(state.commitIndex, lastIndexOf(state)); index > state.lastDiscardedIndex; index--) {
    if (isEqual(entryOf(state, index)?.command, request.command)) return true;
  }
  return false;
}

function explainLag(node: NodeId, states: States): string {
  const leader = leaderOf(states);
  if (leader === undefined) return 'there is no leader';
  const state = states.get(node);
  const leaderState = states.get(leader);
  if (!state || !leaderState) return `${node} is down`;
  if (lastIndexOf(state) !== lastIndexOf(leaderState)) {
    return `${node}'s log ends at entry ${lastIndexOf(state)}, but the log of the leader ${leader} ends at entry ${lastIndexOf(leaderState)}`;
  }
  return `${node} has commitIndex ${state.commitIndex}, although its log and the log of the leader ${leader} both end at entry ${lastIndexOf(state)}`;
}

function describeRequestProgress(
  { command }: Partial<ClientCommand>,
  servers: readonly ServerSnapshot<RaftStateCopy, RaftDisk>[],
): string | undefined {
  if (command === undefined) return undefined;
  const indexIn = (log: RaftDisk): Index =>
    log.lastDiscardedIndex + 1 + log.log.findLastIndex((entry) => isEqual(entry.command, command));
  const serverWithEntry = servers.find(({ state }) => indexIn(state) > state.lastDiscardedIndex);
  if (!serverWithEntry) return 'the command is not in any log';
  const index = indexIn(serverWithEntry.state);
  const term = entryOf(serverWithEntry.state, index)?.term;
  const hasEntry = (log: RaftDisk): boolean => entryOf(log, index)?.term === term;
  return describeStages(`the command is entry ${index} of term ${term ?? '?'}`, servers, {
    'in the log of': ({ state }) => hasEntry(state),
    'on the disk of': ({ disk }) => hasEntry(disk),
    'committed on': ({ state }) => state.commitIndex >= index,
    'applied by': ({ state }) => state.lastApplied >= index,
  });
}

/** The fields whose value is a log index. */
const INDEX_FIELD = /^(?:commitIndex|lastApplied|matchIndex\.\w+)$/u;

/** If a server has not reached the index that a condition requires, says which servers hold its entry at that index. */
function describeAwaitedEntry(
  condition: Condition,
  servers: readonly ServerSnapshot<RaftStateCopy, RaftDisk>[],
): string | undefined {
  const { node, field, is, atLeast: index = is } = condition;
  const own = servers.find(({ id }) => id === node)?.state;
  if (!own || !INDEX_FIELD.test(field) || typeof index !== 'number') return undefined;
  if (Number(valueAt(own, field)) >= index) return undefined;
  if (lastIndexOf(own) < index) return `${node}'s log ends at entry ${lastIndexOf(own)}`;
  // A snapshot doesn't show which entry it has replaced.
  if (servers.some(({ state, disk }) => Math.max(state.lastDiscardedIndex, disk.lastDiscardedIndex) >= index))
    return undefined;
  const term = entryOf(own, index)?.term;
  if (term === undefined) return undefined;
  const hasEntry = (log: RaftDisk): boolean => entryOf(log, index)?.term === term;
  return describeStages(`${node}'s entry ${index} has term ${term}`, servers, {
    'in the log of': ({ state }) => hasEntry(state),
    'on the disk of': ({ disk }) => hasEntry(disk),
    ...(field === 'lastApplied' && { 'committed on': ({ state }) => hasEntry(state) && state.commitIndex >= index }),
  });
}

/** Lets the simulator find the Raft leader, check progress and explain a stall. */
export const raftView = defineView<RaftTypes, ClientCommand, KvOutcome>({
  leader: leaderOf,
  holds: hasCommitted,
  isOf: (entry: LogEntry, request: ClientCommand): boolean => isEqual(entry.command, request.command),
  lastRequest: { command: { op: 'put', key: 'last', value: 'done' } } satisfies ClientCommand,
  // Each client must complete these at the end of a run, including the read of a missing key and the failing cas.
  lastOperations: frozenCopy([
    { type: 'read', key: 'nowhere' },
    { type: 'write', key: 'last', value: 'done' },
    { type: 'cas', key: 'last', from: 'nothing', to: 'wrong' },
  ] satisfies KvOperation[]),
  isSuccess: (answer: KvOutcome): boolean => answer.type === 'ok',
  explainLack: explainLag,
  whereIs: describeRequestProgress,
  describeUnmet: describeAwaitedEntry,
  liveness: {
    id: 'LIVE',
    name: 'Progress',
    statement: 'While a majority of the servers can communicate, they elect a leader and commit new commands',
    source: 'Raft §5.3, §5.5',
  },
  convergence: raftConvergence,
});
