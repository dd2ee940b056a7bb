import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-MOST-TOO-LOW',
  title: 'a quorum of exactly n - f replicas is treated as not live',
  fix: 'The n - f correct replicas all answer, so they can form a quorum of that size. A size is live if Q ≤ n - f.',
  step: 1,
};
