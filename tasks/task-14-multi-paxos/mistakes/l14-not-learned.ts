import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NOT-LEARNED',
  title: 'the leader does not learn a value when a majority has voted for it',
  fix: "Count the leader's own vote too, and compare ballots with ctx.compare. At a majority, call learn yourself: the leader gets no announcement.",
  step: 5,
};
