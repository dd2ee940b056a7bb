import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRIM-TERM',
  title: "the trimmed message's prevLogTerm is not the term of the last discarded entry",
  fix: "Set prevLogTerm to the term at lastDiscardedIndex, which is the snapshot's lastIncludedTerm. The follower checks index and term together.",
  step: 4,
};
