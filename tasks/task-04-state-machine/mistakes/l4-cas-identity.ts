import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-IDENTITY',
  title: 'cas compares arrays and objects by identity, so equal values count as different',
  fix: 'Compare with isEqual(stored, expected) from #harness. The value in a command is another object than the stored one, so === is false for it.',
  step: 1,
};
