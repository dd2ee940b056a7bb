import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NEVER-STARTS',
  title: 'phase 2 never starts, not even when all three acceptors have promised the current ballot',
  fix: 'Compare the ballots with compareBallots, because === is never true for two copies of an object. If you test the count with ===, round the majority: Math.floor(ctx.peers.length / 2) + 1.',
  step: 4,
};
