import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-NEVER-RISES',
  title: 'the result is the lower of commitIndex and the index on a majority, so commitIndex never rises',
  fix: 'Take the higher of the two: Math.max, not Math.min.',
  step: 2,
};
