import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-SENDS-TOO-OFTEN',
  title: 'a follower gets the snapshot, although the log still has its next entry',
  fix: "Return undefined if the follower's nextIndex is above lastDiscardedIndex. Use nextIndex itself, not the index before it or matchIndex.",
  step: 5,
};
