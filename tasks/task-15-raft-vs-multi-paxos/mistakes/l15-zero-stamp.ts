import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ZERO-STAMP',
  title: 'the ballot 0 counts as no election attempt',
  fix: 'Compare an attempt with undefined, instead of testing its truthiness. A ballot can be the integer 0.',
  step: 4,
};
