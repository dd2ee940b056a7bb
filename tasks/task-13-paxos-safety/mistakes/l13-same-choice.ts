import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-SAME-CHOICE',
  title: 'AGREE is reported when the same value is chosen again',
  fix: 'Compare the values of the two choices, not their ballots or their number. Later ballots are meant to choose the same value again.',
  step: 2,
};
