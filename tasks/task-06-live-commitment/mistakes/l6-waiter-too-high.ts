import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITER-TOO-HIGH',
  title: "the waiter's index is one above the index of its command's entry",
  fix: "onClientCommand appends at once, so ctx.log.lastIndex(state) is already the new entry. Don't add 1.",
  step: 2,
};
