import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-INSTALL-MARK',
  title: 'the follower stores the snapshot, but does not update lastDiscardedIndex',
  fix: "Set lastDiscardedIndex to the message's lastIncludedIndex. The next entry must get the index after the snapshot.",
  step: 6,
};
