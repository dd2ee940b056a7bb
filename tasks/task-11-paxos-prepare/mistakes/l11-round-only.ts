import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-ROUND-ONLY',
  title: 'ballots of one round are not ordered by name, from low to high',
  fix: 'If the rounds are equal, compare the names as strings: return -1 if the first is lower, 1 if it is higher, and otherwise 0. An acceptor needs this to decide between two rivals in one round.',
  step: 1,
};
