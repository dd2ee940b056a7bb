import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-VOTES-MIXED',
  title: 'prepares and commits are counted together',
  fix: 'Keep the prepares and the commits of a slot apart. A prepare does not say that its sender has prepared the request.',
  step: 4,
};
