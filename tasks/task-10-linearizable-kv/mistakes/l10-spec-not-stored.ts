import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-NOT-STORED',
  title: 'a write or a successful cas does not store its new value',
  fix: 'Return operation.value as the value after a write, and operation.to after a successful cas. Store it as it is, even if it is 0 or false.',
  step: 1,
  affects: ['specify'],
};
