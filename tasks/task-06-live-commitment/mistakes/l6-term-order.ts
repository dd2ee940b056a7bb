import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-TERM-ORDER',
  title: "a client gets the result of an entry whose term is earlier than its waiter's",
  fix: "Send the result only if the two terms are equal. The entry that replaces a client's can have an earlier term as well as a later one.",
  step: 5,
  affects: ['onApplied'],
};
