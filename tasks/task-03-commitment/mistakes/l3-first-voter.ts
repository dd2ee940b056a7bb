import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-FIRST-VOTER',
  title: 'the code assumes that the leader is the first of the voters',
  fix: 'Compare each name in voters with self. Use lastDurableSelf for that voter, and matchIndex for the others.',
  step: 1,
};
