import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ONLY-HIGHEST-BALLOT',
  title: "the votes for the proposer's own ballot stop counting when a vote for a higher ballot arrives",
  fix: 'Count the votes for state.ballot whatever else has arrived, or keep the voters of each ballot apart. A majority under one ballot chooses its value for good.',
  step: 5,
};
