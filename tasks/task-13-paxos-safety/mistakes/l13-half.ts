import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-HALF',
  title: 'a value counts as chosen without votes from more than half of all the acceptors',
  fix: 'Pass trace.acceptors and the votes to isFromMajority. Exactly half is not enough, and acceptors that never vote count towards the total too.',
  step: 2,
};
