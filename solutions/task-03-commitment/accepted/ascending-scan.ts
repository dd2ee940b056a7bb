// Another correct design: both functions scan the log upwards instead of sorting.

import type { CommitView, Index, NodeId, QuorumView } from '#harness';

/** Returns the last index on each voter's disk. */
function lastIndexByVoter(view: QuorumView): Map<NodeId, Index> {
  const byVoter = new Map(Object.entries(view.matchIndex).filter(([peer]) => view.voters.includes(peer)));
  if (view.voters.includes(view.self)) byVoter.set(view.self, view.lastDurableSelf);
  return byVoter;
}

/** Raises the index for as long as a majority has the next entry. */
export function quorumMatch(view: QuorumView): Index {
  const indices = [...lastIndexByVoter(view).values()];
  let index = 0;
  while (indices.filter((lastIndex) => lastIndex > index).length > view.voters.length / 2) index++;
  return index;
}

/** Returns the last entry from the current term that a majority has, or the old commitIndex. */
export function nextCommitIndex(view: CommitView): Index {
  const quorumIndex = quorumMatch(view);
  let committed = view.commitIndex;
  for (let index = view.commitIndex + 1; index <= quorumIndex; index++) {
    // Don't stop at an entry from an earlier term: an entry from the current term may follow.
    if (view.termAt(index) === view.currentTerm) committed = index;
  }
  return committed;
}
