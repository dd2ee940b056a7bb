import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-SENDS-TOO-RARELY',
  title: 'a follower gets no snapshot, although the log no longer has what its AppendEntries needs',
  fix: "Return the snapshot if the follower's nextIndex is at most lastDiscardedIndex: that entry is discarded too. If you keep covered entries, also send it when the term at nextIndex - 1 is unknown.",
  step: 5,
};
