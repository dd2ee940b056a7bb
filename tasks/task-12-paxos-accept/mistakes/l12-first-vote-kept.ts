import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FIRST-VOTE-KEPT',
  title: 'an acceptor that has voted keeps its old value when a higher ballot brings another',
  fix: 'Replace acceptedN and acceptedV with every request that you accept. If first votes were final, split votes would block the choice for ever.',
  step: 3,
};
