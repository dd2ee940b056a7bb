import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-DUPLICATE-PROMISE',
  title: "a duplicate of a promise counts as another server's promise",
  fix: "Store each promise under its sender's name, and count the names. A counter or a list grows with every copy that the network delivers.",
  step: 4,
};
