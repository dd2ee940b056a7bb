import type { ProtocolTypes } from '../../../harness/trace/typed-events.ts';
import { snapshotIndexOf, type RaftStateCopy } from '../accessors.ts';
import type { Index } from '../state.ts';

/** The state fields that track applied commands. Multi-Paxos has no commitIndex, because its chosen slots may have gaps. */
export type ApplyState = Pick<RaftStateCopy, 'lastApplied' | 'sessions'> &
  Partial<Pick<RaftStateCopy, 'commitIndex' | 'snapshot'>>;

/** The types for the checkers that Raft shares with Multi-Paxos. */
export interface ApplyTypes extends ProtocolTypes {
  readonly state: ApplyState;
}

/** Returns the last index covered by the snapshot, or 0 if there is none. */
export function lastSnapshotIndex({ snapshot = null }: ApplyState): Index {
  return snapshotIndexOf({ snapshot });
}
