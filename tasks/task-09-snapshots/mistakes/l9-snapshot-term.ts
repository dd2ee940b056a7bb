import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-SNAPSHOT-TERM',
  title: "termAt does not give the term of the snapshot's last entry",
  fix: 'If index equals lastDiscardedIndex, return state.snapshot?.lastIncludedTerm ?? 0, whether or not the log is empty. That entry is no longer in state.log.',
  step: 1,
};
