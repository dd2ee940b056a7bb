import type { Convergence } from '../../harness/cluster/scenario.ts';
import { lastIndexOf, termOf, type RaftStateCopy } from './accessors.ts';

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
