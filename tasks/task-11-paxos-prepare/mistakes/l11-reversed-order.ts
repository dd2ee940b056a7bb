import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-REVERSED-ORDER',
  title: 'the order of the rounds is reversed, so a lower ballot compares as the higher one',
  fix: 'Return a negative number when the first ballot is the lower one. Subtract the second round from the first, and compare the names in the same direction.',
  step: 1,
};
