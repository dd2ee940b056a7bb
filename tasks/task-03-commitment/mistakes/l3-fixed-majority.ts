import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-FIXED-MAJORITY',
  title: 'the size of a majority is a fixed number, whatever the size of the cluster',
  fix: 'Compute it from the view: Math.floor(voters.length / 2) + 1.',
  step: 1,
};
