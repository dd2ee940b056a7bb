import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-STORED-UNVERIFIED',
  title: 'observe stores a vote before ctx.verify has accepted it, so a forged vote takes the place of the real one',
  fix: 'Call ctx.verify first, before you read or write the stored votes, and return null if it fails. The first vote becomes half of the evidence, so it needs the check as much as the second.',
  step: 1,
};
