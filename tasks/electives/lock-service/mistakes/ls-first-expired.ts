import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-FIRST-EXPIRED',
  title: 'only one of several expired leases is reported',
  fix: 'Go through all leases, and return an Expire for each one that has run out.',
  step: 3,
};
