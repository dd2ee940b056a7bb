import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-DUPLICATE-VOTE',
  title: "a duplicate of a vote counts as another server's vote",
  fix: 'Keep the names of the voters for each slot, and ignore a reply whose sender is among them. Requests are resent, so replies repeat.',
  step: 5,
};
