import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-COMPACT-OLD-LOG',
  title: 'compact uses the log from before an await, and so loses entries that were appended meanwhile',
  fix: 'Read state.log again after the await. Or change snapshot, log and lastDiscardedIndex together, and only then persist.',
  step: 3,
};
