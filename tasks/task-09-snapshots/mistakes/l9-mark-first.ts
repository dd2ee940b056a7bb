import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MARK-FIRST',
  title: 'compaction raises lastDiscardedIndex, but the covered entries stay in state.log under wrong indices',
  fix: 'Set state.log to the entries after the snapshot first, and change lastDiscardedIndex afterwards. Converting an index to a position needs the old value.',
  step: 3,
};
