import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-DIGEST-HISTORY',
  title: 'the digest covers more than the keys and values, such as a counter of applied entries',
  fix: 'Compute the digest from store.values alone, not from the whole machine. Stores with equal contents may have run different commands.',
  step: 3,
};
