import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITERS-IN-ORDER',
  title: 'a waiter is found only if it comes first in state.waiting',
  fix: 'Search the whole of state.waiting for the applied index. The list is not sorted.',
  step: 2,
};
