import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-PAST-MAJORITY',
  title: 'the result is the first index that no majority has, not the last one that a majority has',
  fix: 'Return the last index that passed the count. If a loop stops at the first index with too few copies, that is one less.',
  step: 1,
};
