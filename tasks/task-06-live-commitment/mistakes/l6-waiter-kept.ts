import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITER-KEPT',
  title: 'a waiter stays in state.waiting after its reply',
  fix: 'Remove each waiter that you reply to, or it can get a second reply. filter returns a new array, so assign that to state.waiting.',
  step: 1,
};
