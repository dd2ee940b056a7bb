import { describeStages, type ServerSnapshot, type Convergence } from '../../harness/cluster/scenario.ts';
import { valueAt, type Condition } from '../../harness/cluster/script-step.ts';
import { frozenCopy, isEqual } from '../../harness/kernel/plain.ts';
import type { KvOperation, KvOutcome } from '../../harness/node/kv.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { defineView } from '../../harness/protocol/define.ts';
import type { ClientCommand } from './messages.ts';
import type { Index, LogEntry } from './state.ts';
import { entryOf, lastIndexOf, termOf, type RaftStateCopy, type RaftDisk, type RaftTypes } from './trace-types.ts';

/**
 * Every server must get the leader's log, term and commit index, and apply what it has committed. The leader must commit
 * the entries of its own term. Without a no-op it may have none, and then can't commit older entries, even those that
 * another server knows to be committed (Raft §5.4.2).
 */
export const raftConvergence: Convergence<RaftStateCopy> = {
  rule: {
    id: 'CONVERGE',
    name: 'Convergence',
    statement: 'Once the faults end, every server catches up, even if no new command arrives',
    source: 'Raft §5.3, §5.5, Fig. 2',
  },
  describeLag: (node, leader, states) => {
    const state = states.get(node) as RaftStateCopy;
    const leaderState = states.get(leader) as RaftStateCopy;
    const { commitIndex, lastApplied, currentTerm } = state;
    const last = lastIndexOf(leaderState);
    const lastTerm = termOf(leaderState, last);
    const nextIndex = leaderState.nextIndex[node];
    const progress = nextIndex === undefined ? '' : `; ${leader}'s nextIndex for ${node} is ${nextIndex}`;
    if (lastIndexOf(state) < last)
      return `${node}'s log still ends at entry ${lastIndexOf(state)}, but the log of the leader ${leader} ends at entry ${last}${progress}`;
    if (commitIndex < last && lastTerm !== undefined && termOf(state, last) !== lastTerm)
      return `${node}'s entry ${last} still differs from the leader ${leader}'s entry, which has term ${lastTerm}${progress}`;
    if (currentTerm !== leaderState.currentTerm)
      return `${node} is in term ${currentTerm}, while ${leader} still leads term ${leaderState.currentTerm}`;
    if (commitIndex < leaderState.commitIndex)
      return `${node} has all entries, but its commitIndex is still ${commitIndex}, while the leader ${leader} has commitIndex ${leaderState.commitIndex}`;
    if (node === leader && lastTerm === currentTerm && commitIndex < last)
      return `entry ${last} is from the current term and is in every log, but the leader ${leader} still has commitIndex ${commitIndex}`;
    if (lastApplied < commitIndex)
      return `${node} has commitIndex ${commitIndex}, but its lastApplied is still ${lastApplied}`;
    return undefined;
  },
};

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
