import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITERS-DROPPED',
  title: 'waiters for other indices are removed from state.waiting without a reply',
  fix: 'Remove only the waiters of the applied index. filter keeps the items for which its condition is true, so keep those with another index.',
  step: 2,
};
