import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-TWO-THIRDS',
  title: 'the least quorum size is more than two thirds of n, regardless of f',
  fix: 'That size fits only the largest f. With fewer faults, smaller quorums are safe too: use the smallest Q with 2Q - n > f.',
  step: 1,
};
