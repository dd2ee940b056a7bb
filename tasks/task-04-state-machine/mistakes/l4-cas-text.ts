import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-TEXT',
  title: 'cas compares the values as plain text, so different values can count as equal',
  fix: 'Compare with isEqual(stored, expected) from #harness. String gives the same text for 1 and "1", and for any two objects.',
  step: 1,
};
