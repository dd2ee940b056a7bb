import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-DELETE-KEEPS',
  title: 'delete does not remove the value',
  fix: 'Call values.delete(key). The delete operator does nothing to the entries of a Map.',
  step: 1,
};
