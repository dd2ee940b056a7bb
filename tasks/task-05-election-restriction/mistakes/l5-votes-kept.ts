import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-VOTES-KEPT',
  title: 'votesGranted is not reset, so votes from an earlier election count again',
  fix: 'In startElection, replace votesGranted with a new list that holds only ctx.id. Do not add to the old list.',
  step: 3,
};
