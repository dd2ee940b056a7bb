import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITERS-IN-ORDER',
  title: 'a waiter is found or removed by its position in state.waiting, instead of by its index',
  fix: 'Search the whole list for waiters whose index is applied.index, and remove exactly those. The list is not sorted, and its first waiter may wait for a later entry.',
  step: 1,
};
