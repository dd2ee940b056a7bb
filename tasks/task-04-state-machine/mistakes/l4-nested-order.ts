import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-NESTED-ORDER',
  title: "the digest sorts the store's keys, but not the fields of the objects inside the values",
  fix: 'Use keyOf(store.values), which sorts fields at every depth. JSON.stringify keeps the order in which the fields were written.',
  step: 3,
};
