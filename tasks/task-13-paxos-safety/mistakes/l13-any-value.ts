import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ANY-VALUE',
  title: 'a majority of promises justifies any value, whatever votes they report',
  fix: 'Allow any value only if a majority reports no vote. Otherwise some promise must report a vote for exactly the proposed value.',
  step: 3,
};
