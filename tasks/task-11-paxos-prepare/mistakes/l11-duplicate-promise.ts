import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-DUPLICATE-PROMISE',
  title: 'a duplicate of a promise counts as the promise of another acceptor',
  fix: "Store each promise under its acceptor's name, and count the names. A counter or a list grows with every copy that the network delivers.",
  step: 4,
};
