import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-NEEDLESS-WITNESS',
  title: 'split or silent is not null, although its condition holds',
  fix: 'Return null for split if the size is safe, and null for silent if it is live. An empty list or undefined is not null.',
  step: 2,
};
