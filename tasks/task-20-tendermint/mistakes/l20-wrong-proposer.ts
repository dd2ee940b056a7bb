import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-WRONG-PROPOSER',
  title: 'the validator does not propose exactly when ctx.proposer names it for this height and round',
  fix: 'When you start a round, compare ctx.proposer(state.height, round) with ctx.id, and propose only if they are equal. The proposer changes with both numbers.',
  step: 1,
};
