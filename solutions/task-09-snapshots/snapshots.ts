import {
  snapshotThreshold,
  type Answer,
  type AppendEntries,
  type InstallSnapshot,
  type InstallSnapshotReply,
  type LogAccess,
  type Machine,
  type NodeId,
  type RaftContext,
  type RaftState,
  type Snapshot,
  type Term,
} from '#harness';

/** What a snapshot's data is made of. */
interface Contents {
  readonly machine: Machine;
  readonly sessions: Record<string, unknown>;
}

/**
 * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
 * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
 */
export const log: LogAccess = {
  /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
  lastIndex(state) {
    return state.lastDiscardedIndex + state.log.length;
  },
  /**
   * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
   * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
   */
  termAt(state, index) {
    if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;
    return state.log[index - state.lastDiscardedIndex - 1]?.term;
  },
  /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
  entriesFrom(state, index) {
    return index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1);
  },
  /** Adds entries at the end. */
  append(state, ...entries) {
    state.log = [...state.log, ...entries];
  },
  /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
  truncateFrom(state, index) {
    state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));
  },
};

/**
 * A snapshot of what this server has applied. A server that restores it continues after
 * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
 * entries are applied. Raft §7, Fig. 12.
 */
export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
  return {
    lastIncludedIndex: state.lastApplied,
    lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,
    data: structuredClone({ machine: state.machine, sessions: state.sessions }) as never,
  };
}

/**
 * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
 * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
 * `state.lastDiscardedIndex` are persistent. Raft §7.
 */
export function compact(state: RaftState, ctx: RaftContext): void {
  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  replacePrefix(state, takeSnapshot(state, ctx), ctx);
}

/** The snapshot takes the place of all entries that it includes; one write brings both to disk. */
function replacePrefix(state: RaftState, snapshot: Snapshot, ctx: RaftContext): void {
  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  state.snapshot = snapshot;
  void ctx.persist();
}

/**
 * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
 * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
 * still be working on a command. Raft §7.
 */
export function restore(state: RaftState, _ctx: RaftContext): void {
  if (state.snapshot === null) return;
  const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as Contents;
  state.machine = machine;
  state.sessions = sessions;
  state.lastApplied = state.snapshot.lastIncludedIndex;
  state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
}

/**
 * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
 * need; otherwise undefined. Raft §7, Fig. 13.
 */
export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
  const nextIndex = state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1;
  if (state.snapshot === null || nextIndex > state.lastDiscardedIndex) return undefined;
  return {
    type: 'InstallSnapshot',
    term: state.currentTerm,
    leaderId: ctx.id,
    ...state.snapshot,
    offset: 0,
    done: true,
  };
}

/**
 * The same AppendEntries without what this log has cut off, so that task 2's
 * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
 * is committed, so the leader has the same. Raft §7.
 */
export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
  const known = state.lastDiscardedIndex;
  const { prevLogIndex, entries } = message;
  if (prevLogIndex >= known) return message;
  return {
    ...message,
    prevLogIndex: known,
    prevLogTerm: ctx.log.termAt(state, known) ?? 0,
    entries: entries.slice(known - prevLogIndex),
  };
}

/**
 * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
 * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
 */
export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
  if (message.term < state.currentTerm) return { term: state.currentTerm };
  state.role = 'follower';
  if (message.term > state.currentTerm) {
    adoptTerm(state, message.term);
    void ctx.persist();
  }
  const { lastIncludedIndex, lastIncludedTerm, data } = message;
  if (lastIncludedIndex > state.commitIndex) {
    // An entry with the same index and term: what follows it may be acknowledged, and stays.
    if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
    replacePrefix(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);
    restore(state, ctx);
  }
  return { term: state.currentTerm };
}

/**
 * A reply to an InstallSnapshot arrives, perhaps late, perhaps twice, perhaps to a request of an earlier
 * term. Updates what the leader knows of the peer. Raft §5.1, §7.
 */
export function onInstallSnapshotReply(
  state: RaftState,
  { from, request, reply }: Answer<InstallSnapshot, InstallSnapshotReply>,
  ctx: RaftContext,
): void {
  if (reply.term > state.currentTerm) {
    adoptTerm(state, reply.term);
    void ctx.persist();
    return;
  }
  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);
  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
}

function adoptTerm(state: RaftState, term: Term): void {
  state.currentTerm = term;
  state.votedFor = null;
  state.role = 'follower';
}
