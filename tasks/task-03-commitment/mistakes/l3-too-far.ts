import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-TOO-FAR',
  title: 'the code requires one copy more than a majority, as if the sorted list were read one position too far',
  fix: 'Array positions start at 0, so in a list sorted from high to low, the last server of a majority is at position majority - 1. If you count copies instead, exactly Math.floor(voters.length / 2) + 1 is enough.',
  step: 1,
};
