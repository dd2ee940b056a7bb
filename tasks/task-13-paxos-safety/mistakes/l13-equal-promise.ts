import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EQUAL-PROMISE',
  title: 'a vote for exactly the promised ballot is reported as a broken promise',
  fix: 'Report PROMISE-MONO only if the promised ballot is strictly higher than that of the vote. Voting for the promised ballot is the normal case.',
  step: 1,
};
