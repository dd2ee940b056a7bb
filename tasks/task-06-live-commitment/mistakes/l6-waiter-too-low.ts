import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITER-TOO-LOW',
  title: "the waiter's index is below the index of its command's entry",
  fix: 'Read ctx.log.lastIndex(state) right after the call of onClientCommand, and subtract nothing. Before that call, it is the previous entry.',
  step: 2,
};
