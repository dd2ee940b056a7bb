import type { Eventually } from '../../harness/node/eventually.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { Answer, AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply } from './messages.ts';
import type { CommitView, RaftContext, RaftParts, ReplicationAnswer } from './parts.ts';
import type { Index, LogEntry, RaftState, Snapshot } from './state.ts';

/** Helpers through which replication code (task 6) calls the modules of other tasks, the node's "parts". */

/**
 * Builds the next message for `peer`: AppendEntries, or InstallSnapshot if the entries it needs were discarded. Raft
 * §5.3, §7.
 */
export function nextMessageFor(
  state: RaftState,
  peer: NodeId,
  ctx: RaftContext,
  parts: RaftParts,
): AppendEntries | InstallSnapshot {
  return parts.snapshots?.makeInstallSnapshot(state, peer, ctx) ?? parts.leader.makeAppendEntries(state, peer, ctx);
}

/**
 * Passes a reply to the part that built the request. Afterwards nextIndex and matchIndex are up to date, or this server
 * has stepped down.
 */
export function takeReply(
  state: RaftState,
  answer: ReplicationAnswer,
  ctx: RaftContext,
  parts: RaftParts,
): Eventually<void> {
  if (answer.request.type === 'AppendEntries') {
    return parts.leader.onAppendEntriesReply(state, answer as Answer<AppendEntries, AppendEntriesReply>, ctx);
  }
  return parts.snapshots?.onInstallSnapshotReply(state, answer as Answer<InstallSnapshot, InstallSnapshotReply>, ctx);
}

/** Builds the input of task 3's commit rule from the current state. */
export function commitView(state: RaftState, ctx: RaftContext): CommitView {
  return {
    self: ctx.id,
    voters: [ctx.id, ...ctx.peers],
    matchIndex: { ...state.matchIndex },
    lastDurableSelf: lastDurableIndex(state, ctx),
    commitIndex: state.commitIndex,
    currentTerm: state.currentTerm,
    termAt: (index) => ctx.log.termAt(state, index),
  };
}

/**
 * Returns the last index at which the log on disk matches the log in memory, so that parts need not track their writes.
 * Searches backwards: by Log Matching, equal terms at an index imply equal prefixes.
 */
export function lastDurableIndex(state: RaftState, ctx: RaftContext): Index {
  const disk = ctx.disk as {
    readonly log?: readonly LogEntry[];
    readonly lastDiscardedIndex?: Index;
    readonly snapshot?: Snapshot | null;
  };
  const offset = disk.lastDiscardedIndex ?? 0;
  const entries = disk.log ?? [];
  let index = Math.min(offset + entries.length, ctx.log.lastIndex(state));
  while (index > offset && entries[index - offset - 1]?.term !== ctx.log.termAt(state, index)) index--;
  return Math.max(index, disk.snapshot?.lastIncludedIndex ?? 0);
}
