// Takes a snapshot in one event, and discards entries in a later event, once that snapshot is on disk. The log keeps
// the last few entries that the snapshot covers. The snapshot's data is a Map.

import {
  snapshotThreshold,
  type Answer,
  type AppendEntries,
  type InstallSnapshot,
  type InstallSnapshotReply,
  type LogAccess,
  type Machine,
  type NodeId,
  type Plain,
  type RaftContext,
  type RaftState,
  type Snapshot,
  type Term,
} from '#harness';

/** The number of applied entries that stay in the log, for followers that are only slightly behind. */
const TRAILING_ENTRIES = 3;

export const log: LogAccess = {
  lastIndex: (state) => state.lastDiscardedIndex + state.log.length,
  termAt(state, index) {
    if (index === 0) return 0;
    if (index > state.lastDiscardedIndex) return state.log[index - state.lastDiscardedIndex - 1]?.term;
    return index === state.lastDiscardedIndex && state.snapshot?.lastIncludedIndex === index
      ? state.snapshot.lastIncludedTerm
      : undefined;
  },
  entriesFrom: (state, index) =>
    index > state.lastDiscardedIndex ? state.log.slice(index - state.lastDiscardedIndex - 1) : [],
  append(state, ...entries) {
    state.log = state.log.concat(entries);
  },
  truncateFrom(state, index) {
    state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
  },
};

export function takeSnapshot(state: RaftState, _ctx: RaftContext): Snapshot {
  const data = new Map<string, Plain>([
    ['machine', structuredClone(state.machine) as Plain],
    ['sessions', structuredClone(state.sessions) as Plain],
  ]);
  return { lastIncludedIndex: state.lastApplied, lastIncludedTerm: log.termAt(state, state.lastApplied) ?? 0, data };
}

/** Takes a snapshot if one is due. Independently, discards entries that the snapshot on disk covers. */
export function compact(state: RaftState, ctx: RaftContext): void {
  const before = [state.snapshot, state.lastDiscardedIndex];
  if (state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0) >= snapshotThreshold)
    state.snapshot = takeSnapshot(state, ctx);
  const persistedIndex = (ctx.disk['snapshot'] as Snapshot | null | undefined)?.lastIncludedIndex ?? 0;
  const discardIndex = persistedIndex - TRAILING_ENTRIES;
  if (discardIndex > state.lastDiscardedIndex) {
    state.log = log.entriesFrom(state, discardIndex + 1);
    state.lastDiscardedIndex = discardIndex;
  }
  if (before[0] !== state.snapshot || before[1] !== state.lastDiscardedIndex) void ctx.persist();
}

export function restore(state: RaftState, _ctx: RaftContext): void {
  if (!state.snapshot) return;
  const data = structuredClone(state.snapshot.data) as ReadonlyMap<string, Plain>;
  state.machine = data.get('machine') as Machine;
  state.sessions = data.get('sessions') as Record<string, unknown>;
  state.lastApplied = state.snapshot.lastIncludedIndex;
  state.commitIndex = Math.max(state.commitIndex, state.lastApplied);
}

export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
  const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
  const canSendEntries = prevLogIndex >= state.lastDiscardedIndex && log.termAt(state, prevLogIndex) !== undefined;
  if (canSendEntries || !state.snapshot) return undefined;
  return {
    type: 'InstallSnapshot',
    term: state.currentTerm,
    leaderId: ctx.id,
    ...state.snapshot,
    offset: 0,
    done: true,
  };
}

/** If the term at prevLogIndex was discarded, makes the message start after the snapshot's last entry. */
export function trim(state: RaftState, message: AppendEntries, _ctx: RaftContext): AppendEntries {
  const { snapshot, lastDiscardedIndex } = state;
  const isComparable =
    message.prevLogIndex > lastDiscardedIndex ||
    (message.prevLogIndex === lastDiscardedIndex && log.termAt(state, lastDiscardedIndex) !== undefined);
  if (isComparable || !snapshot) return message;
  return {
    ...message,
    prevLogIndex: snapshot.lastIncludedIndex,
    prevLogTerm: snapshot.lastIncludedTerm,
    entries: message.entries.slice(snapshot.lastIncludedIndex - message.prevLogIndex),
  };
}

function becomeFollower(state: RaftState, term: Term): void {
  if (term > state.currentTerm) {
    state.currentTerm = term;
    state.votedFor = null;
    state.leaderId = null;
  }
  state.role = 'follower';
}

export async function onInstallSnapshot(
  state: RaftState,
  message: InstallSnapshot,
  ctx: RaftContext,
): Promise<InstallSnapshotReply> {
  const { term, lastIncludedIndex, lastIncludedTerm, data } = message;
  if (term < state.currentTerm) return { term: state.currentTerm };
  becomeFollower(state, term);
  if (lastIncludedIndex > state.commitIndex) {
    const suffix =
      log.termAt(state, lastIncludedIndex) === lastIncludedTerm ? log.entriesFrom(state, lastIncludedIndex + 1) : [];
    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
    state.lastDiscardedIndex = lastIncludedIndex;
    state.log = suffix;
    restore(state, ctx);
  }
  await ctx.persist();
  return { term };
}

export async function onInstallSnapshotReply(
  state: RaftState,
  { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
  ctx: RaftContext,
): Promise<void> {
  if (reply.term > state.currentTerm) {
    becomeFollower(state, reply.term);
    await ctx.persist();
  } else if (state.role === 'leader' && request.term === state.currentTerm) {
    const match = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
    state.matchIndex[from] = match;
    state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, match + 1);
  }
}
