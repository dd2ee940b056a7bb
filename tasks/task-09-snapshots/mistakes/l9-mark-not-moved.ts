import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MARK-NOT-MOVED',
  title: 'compaction discards entries, but does not update lastDiscardedIndex',
  fix: "Set lastDiscardedIndex to the snapshot's lastIncludedIndex after you cut the log. Otherwise the remaining entries get the wrong indices.",
  step: 3,
};
