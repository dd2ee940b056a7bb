import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-COMPACT-PROGRESS',
  title: "compact raises a follower's matchIndex or nextIndex, although that follower has confirmed nothing new",
  fix: 'Leave both unchanged in compact. A nextIndex at or below lastDiscardedIndex is how the leader knows that a follower needs the snapshot.',
  step: 5,
};
