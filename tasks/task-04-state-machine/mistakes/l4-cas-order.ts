import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-ORDER',
  title: 'cas treats two objects as different if their fields are in another order',
  fix: 'Compare with isEqual(stored, expected) from #harness. JSON.stringify keeps the order in which the fields were written.',
  step: 1,
};
