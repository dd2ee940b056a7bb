import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ACCEPT-BY-ROUND',
  title: 'the acceptor compares only the rounds of the two ballots, and ignores the names',
  fix: 'Compare whole ballots with ctx.compare. Two proposers often use the same round, and then the name decides.',
  step: 3,
};
