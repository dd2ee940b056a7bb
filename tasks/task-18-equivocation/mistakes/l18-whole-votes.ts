import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-WHOLE-VOTES',
  title: 'two votes with the same digest can count as a conflict',
  fix: 'Compare only the two digest fields. A copy of a vote is another object, and may have its fields in another order or embed other votes.',
  step: 1,
};
