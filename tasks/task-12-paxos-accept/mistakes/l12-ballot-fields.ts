import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-BALLOT-FIELDS',
  title: 'ballots are told apart by their fields, which not every form of ballot has',
  fix: 'Compare ballots only with ctx.compare, and make keys with keyOf. A ballot can also be a tuple or an integer.',
  step: 5,
  affects: ['onAccepted'],
};
