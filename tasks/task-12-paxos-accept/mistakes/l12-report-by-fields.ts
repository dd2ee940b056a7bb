import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-REPORT-BY-FIELDS',
  title: 'reported ballots are ordered by their rounds alone, or as text',
  fix: "Order ballots only with ctx.compare. It knows that round 10 is above round 9, and that the proposer's name decides within a round.",
  step: 1,
};
