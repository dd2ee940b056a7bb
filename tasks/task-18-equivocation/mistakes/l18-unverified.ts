import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-UNVERIFIED',
  title: 'a vote is compared without checking its signature, so a forged vote becomes evidence',
  fix: 'Return null at the start of observe unless ctx.verify accepts the vote. Anyone can put the name of a correct replica on a forged vote.',
  step: 1,
};
