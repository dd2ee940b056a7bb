import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ANY-BALLOT-PROPOSAL',
  title: 'proposals of different ballots are reported as two values under one ballot',
  fix: 'Compare a proposal only with the earlier ones that have the same n. Different ballots may propose different values.',
  step: 1,
};
