import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-DUPLICATE-VOTE',
  title: 'a duplicate of a vote counts as the vote of another acceptor',
  fix: "Store each vote under its acceptor's name, and count the names. A counter or a list grows with every copy that the network delivers.",
  step: 4,
};
