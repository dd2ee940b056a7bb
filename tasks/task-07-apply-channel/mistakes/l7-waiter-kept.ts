import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITER-KEPT',
  title: 'a waiter stays in state.waiting after the reply for its index',
  fix: "Remove every waiter that you reply to, whether it gets a result or 'unknown'. filter returns a new array, so assign that to state.waiting.",
  step: 2,
};
