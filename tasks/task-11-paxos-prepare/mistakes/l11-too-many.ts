import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-TOO-MANY',
  title: 'the proposer does not start phase 2 at the promise that completes a majority',
  fix: 'A majority is exactly Math.floor(ctx.peers.length / 2) + 1 acceptors; ctx.peers does not include the proposer. Store the new promise before you count.',
  step: 4,
};
