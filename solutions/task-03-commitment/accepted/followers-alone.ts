// Another correct design: both functions build a table of copies per index. The followers can form a majority without
// the leader.

import type { CommitView, Index, QuorumView } from '#harness';

/** Returns an array that maps each index to the number of voters that have it. */
function copiesByIndex(view: QuorumView): number[] {
  const counts: number[] = [];
  for (const voter of view.voters) {
    const lastIndex = voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0);
    for (let index = 1; index <= lastIndex; index++) counts[index] = (counts[index] ?? 0) + 1;
  }
  return counts;
}

export function quorumMatch(view: QuorumView): Index {
  const majority = (view.voters.length >> 1) + 1;
  return Math.max(
    0,
    copiesByIndex(view).findLastIndex((count) => count >= majority),
  );
}

/** Follows the leaders' commit rule in Raft Fig. 2 literally. */
export function nextCommitIndex(view: CommitView): Index {
  const majority = (view.voters.length >> 1) + 1;
  const n = copiesByIndex(view).findLastIndex(
    (count, index) => count >= majority && view.termAt(index) === view.currentTerm,
  );
  return Math.max(view.commitIndex, n);
}
