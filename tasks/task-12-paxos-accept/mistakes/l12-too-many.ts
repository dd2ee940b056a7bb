import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-TOO-MANY',
  title: 'the value is not announced at the vote that completes a majority',
  fix: 'A majority is exactly Math.floor(ctx.peers.length / 2) + 1 acceptors; ctx.peers does not include the proposer. Store the new vote before you count.',
  step: 4,
};
