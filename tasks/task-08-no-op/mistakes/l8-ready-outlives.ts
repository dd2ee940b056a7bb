import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READY-OUTLIVES',
  title: 'a leader that served reads in an earlier term serves them at once when it wins again',
  fix: 'state.own is not cleared when the term changes. Store the term with your flag or index, or compare the term of the entry at commitIndex with state.currentTerm.',
  step: 4,
};
