import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-LOWERS',
  title: 'a late reply lowers matchIndex or nextIndex',
  fix: 'Use Math.max with the old value for both, and read that value after any await. The follower may have confirmed later entries meanwhile.',
  step: 5,
};
