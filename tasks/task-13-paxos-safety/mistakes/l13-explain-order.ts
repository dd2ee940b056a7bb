import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAIN-ORDER',
  title: 'the explanations are ordered by ballot, instead of by their position in the history',
  fix: "Append each explanation to an array when you reach its proposal, and don't sort. An object with ballots as keys also lists them in ascending order.",
  step: 4,
};
