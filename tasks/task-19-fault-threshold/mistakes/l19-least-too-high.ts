import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-LEAST-TOO-HIGH',
  title: 'the least quorum size is larger than safety requires',
  fix: 'The least size is the smallest Q with 2Q - n > f. Round (n + f) / 2 down, not up, and then add one.',
  step: 1,
};
