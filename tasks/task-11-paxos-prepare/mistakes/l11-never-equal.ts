import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NEVER-EQUAL',
  title: 'two copies of one ballot do not compare as equal',
  fix: 'Return 0 when both the rounds and the names are equal. Each message carries a copy of the ballot, so === on whole ballots does not find that case.',
  step: 1,
};
