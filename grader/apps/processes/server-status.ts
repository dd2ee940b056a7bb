import type { StateCopy } from '../../harness/trace/events.ts';
import type { Status } from '../../protocols/whole-raft/parts.ts';

export type { Status as ServerStatus };

/** Reads the state of either kind of Raft server: one built from the tasks' parts, or one that reports its status. */
export function statusOfState(state: StateCopy): Status | null {
  if ('$status' in state) return state['$status'] as Status | null;
  const { role, currentTerm: term, lastApplied } = state;
  return typeof term === 'number' && typeof lastApplied === 'number'
    ? { term, isLeader: role === 'leader', lastApplied }
    : null;
}
