import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-KEPT-VOTE',
  title: 'the follower adopts a higher term, but keeps its vote from the old term',
  fix: 'Set votedFor to null whenever currentTerm rises, whoever had the vote. Do it before or together with the new term, while the comparison still shows the rise.',
  step: 1,
};
