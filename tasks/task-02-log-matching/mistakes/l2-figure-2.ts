import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-FIGURE-2',
  title: 'a late message lowers commitIndex, because leaderCommit is compared with it before the limit is applied',
  fix: "The wording of rule 5 in the paper's Figure 2 is not enough: a message can verify less than you have committed. Compute the smaller of leaderCommit and the last verified index first, and store it only if it is higher than commitIndex.",
  step: 4,
};
