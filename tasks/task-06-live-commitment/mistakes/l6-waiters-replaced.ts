import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITERS-REPLACED',
  title: 'a new waiter replaces those that are already in state.waiting',
  fix: 'Add the waiter with push, and keep the others. Several clients can wait at the same time.',
  step: 2,
};
