import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-ONE-ELECTION',
  title: 'the second candidate starts only one election, for a term in which the faulty server has already voted',
  fix: 'A disconnected server keeps its old term, so its first election is for the term of the first leader. Fire its election timer twice, and wait after each.',
  step: 3,
};
