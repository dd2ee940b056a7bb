import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-BALLOT-IDENTITY',
  title: 'votes under one ballot never add up to a majority',
  fix: "Compare ballots with ctx.compare, because each vote carries its own copy and === doesn't match it. Keep the votes in state.votes, so that they last until the next call.",
  step: 4,
};
