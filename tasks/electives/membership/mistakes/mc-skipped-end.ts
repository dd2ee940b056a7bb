import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-SKIPPED-END',
  title: "the search misses a configuration at one end: the log's first or last entry, or the entry at lastApplied",
  fix: 'Include both ends: from state.log[0], which is entry lastDiscardedIndex + 1, up to and including the last index that counts.',
  step: 1,
};
