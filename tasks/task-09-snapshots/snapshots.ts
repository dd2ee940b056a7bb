// Task 9: Snapshots. The statement is in README.md beside this file; `npx grade task-09` grades it.

import {
  notWritten,
  type Answer,
  type AppendEntries,
  type InstallSnapshot,
  type InstallSnapshotReply,
  type LogAccess,
  type NodeId,
  type RaftContext,
  type RaftState,
  type Snapshot,
} from '#harness';

/**
 * The log, whose beginning may have been cut off. All parts use it through this object, as `ctx.log`.
 * Indices are the paper's, from 1; `state.log` has the entries after `state.lastDiscardedIndex`. Raft §7.
 */
export const log: LogAccess = {
  /** Index of the log's last entry, even if that entry was cut off; 0 if there was none. */
  lastIndex(state) {
    return notWritten('log.lastIndex');
  },
  /**
   * Term of the entry at `index`: known for every entry in `state.log`, and for the one right before them
   * if the snapshot ends there (0 at index 0). Undefined if there is no such entry, or if its term is lost.
   */
  termAt(state, index) {
    return notWritten('log.termAt');
  },
  /** A new array with the entries from `index` on; empty if `index` was cut off or is beyond the end. */
  entriesFrom(state, index) {
    return notWritten('log.entriesFrom');
  },
  /** Adds entries at the end. */
  append(state, ...entries) {
    return notWritten('log.append');
  },
  /** Deletes the entry at `index` and all that follow it. Nobody deletes what was cut off: it is committed. */
  truncateFrom(state, index) {
    return notWritten('log.truncateFrom');
  },
};

/**
 * A snapshot of what this server has applied. A server that restores it continues after
 * `lastIncludedIndex` just as this one would. `data` may be any plain data, and must not change when more
 * entries are applied. Raft §7, Fig. 12.
 */
export function takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot {
  return notWritten('takeSnapshot');
}

/**
 * Called after every event. Keeps `state.log` short: once it has `snapshotThreshold` applied
 * entries, a snapshot may replace them. `state.snapshot`, `state.log` and
 * `state.lastDiscardedIndex` are persistent. Raft §7.
 */
export function compact(state: RaftState, ctx: RaftContext): void {
  return notWritten('compact');
}

/**
 * Sets the volatile state to that of `state.snapshot`. Called at a restart, if there is a snapshot on
 * disk; call it yourself after installing one. Put a new object into `state.machine`: the old one may
 * still be working on a command. Raft §7.
 */
export function restore(state: RaftState, _ctx: RaftContext): void {
  return notWritten('restore');
}

/**
 * The leader's snapshot for `peer`, if the log no longer has what an AppendEntries to this peer would
 * need; otherwise undefined. Raft §7, Fig. 13.
 */
export function makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined {
  return notWritten('makeInstallSnapshot');
}

/**
 * The same AppendEntries without what this log has cut off, so that task 2's
 * `onAppendEntries` can compare `prevLogIndex` and `entries` with the log. What was cut off
 * is committed, so the leader has the same. Raft §7.
 */
export function trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries {
  return notWritten('trim');
}

/**
 * A leader's snapshot arrives, perhaps late, perhaps twice. What the reply promises must be on disk before
 * the reply leaves. Raft §5.1, §7, Fig. 13 (receiver implementation).
 */
export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {
  return notWritten('onInstallSnapshot');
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
  return notWritten('onInstallSnapshotReply');
}
