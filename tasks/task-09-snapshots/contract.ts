/**
 * The contract of task 9. Read-only: what snapshots.ts must export, and the types it works with.
 * The types themselves, with their units, are documented in #harness.
 */
import type { SnapshotPart } from '#harness';

export type {
  Answer,
  AppendEntries,
  Index,
  InstallSnapshot,
  InstallSnapshotReply,
  LogAccess,
  LogEntry,
  Machine,
  NodeId,
  Plain,
  RaftContext,
  RaftState,
  Snapshot,
  SnapshotPart,
  Term,
} from '#harness';

/**
 * `snapshots.ts` exports the object `log` and these seven functions; `compact` and the two handlers may
 * be async. `state.log` may hold at most 4 x `snapshotThreshold` applied entries, except for the short time
 * that it takes to write a snapshot. Within this limit, you decide what to keep and when to take a snapshot.
 */
export type Exports = SnapshotPart;
