import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-EMPTY-PROMISE',
  title: 'a promise that reports no vote is treated as if it reported one',
  fix: 'Skip each promise whose acceptedN is null, before you compare ballots or take a value. Its acceptedV is only a placeholder.',
  step: 1,
};
