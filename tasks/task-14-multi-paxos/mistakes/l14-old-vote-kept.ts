import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OLD-VOTE-KEPT',
  title: "an accepted request does not replace the slot's earlier vote",
  fix: 'Store { n, v } for every request that you accept, even if the value stays the same. A later candidate picks a value by the ballot of the vote.',
  step: 2,
};
