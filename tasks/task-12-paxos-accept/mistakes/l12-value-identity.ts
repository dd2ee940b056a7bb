import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-VALUE-IDENTITY',
  title: 'two copies of one object or array count as different values',
  fix: 'Compare values with isEqual instead of ===. Each vote carries its own copy of the value.',
  step: 4,
};
