import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-HALF',
  title: 'phase 2 starts with the promises of half of the acceptors or fewer',
  fix: 'Wait for Math.floor(ctx.peers.length / 2) + 1 acceptors, and count nothing for the proposer itself. Two halves need not share an acceptor, so each could miss the votes of the other.',
  step: 4,
};
