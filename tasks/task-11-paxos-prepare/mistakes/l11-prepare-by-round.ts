import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-PREPARE-BY-ROUND',
  title: 'the acceptor compares only the rounds of the two ballots, and ignores the names',
  fix: 'Compare the whole ballots with compareBallots. Two proposers often use the same round, and then the name decides.',
  step: 3,
};
