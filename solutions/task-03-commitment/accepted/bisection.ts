// Another correct design: `quorumMatch` uses a binary search instead of sorting.

import type { CommitView, Index, QuorumView } from '#harness';

/** Binary search works because a higher index never has more copies. A majority has `low`, but not `high`. */
export function quorumMatch({ self, voters, matchIndex, lastDurableSelf }: QuorumView): Index {
  const indices = voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)));
  let low = 0;
  let high = Math.max(0, ...indices) + 1;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (indices.filter((lastIndex) => lastIndex >= middle).length * 2 > voters.length) low = middle;
    else high = middle;
  }
  return low;
}

/** Terms never decrease along a log, so there is no need to try lower indices. */
export function nextCommitIndex(view: CommitView): Index {
  const index = quorumMatch(view);
  return index > view.commitIndex && view.termAt(index) === view.currentTerm ? index : view.commitIndex;
}
