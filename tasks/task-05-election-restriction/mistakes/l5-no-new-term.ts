import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-NEW-TERM',
  title: 'an election starts without a new term',
  fix: 'Increment state.currentTerm first. The votes of the old term may all be given already.',
  step: 3,
};
