// Another correct design: both functions scan the log downwards and count the copies of each index.

import type { CommitView, Index, QuorumView } from '#harness';

/** Returns how many voters have the entry at `index`. */
function countCopies(view: QuorumView, index: Index): number {
  return view.voters.filter(
    (voter) => (voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0)) >= index,
  ).length;
}

function isMajority(view: QuorumView, count: number): boolean {
  return 2 * count > view.voters.length;
}

function highestIndex(view: QuorumView): Index {
  return Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex));
}

export function quorumMatch(view: QuorumView): Index {
  for (let index = highestIndex(view); index > 0; index--) {
    if (isMajority(view, countCopies(view, index))) return index;
  }
  return 0;
}

export function nextCommitIndex(view: CommitView): Index {
  for (let index = highestIndex(view); index > view.commitIndex; index--) {
    if (view.termAt(index) === view.currentTerm && isMajority(view, countCopies(view, index))) return index;
  }
  return view.commitIndex;
}
