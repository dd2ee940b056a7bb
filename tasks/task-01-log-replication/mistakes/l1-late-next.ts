import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-LATE-NEXT',
  title: 'a late success lowers nextIndex to matchIndex or below',
  fix: 'Compute nextIndex from the updated matchIndex, as matchIndex + 1. The request alone may be older than what the follower has confirmed since.',
  step: 6,
};
