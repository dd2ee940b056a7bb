import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SKIPS-EMPTY',
  title: 'servers with index 0 are left out, so a majority of the remaining servers is enough',
  fix: 'Keep every voter in the list, also one with index 0, which is falsy. Compute the majority from voters.length.',
  step: 1,
};
