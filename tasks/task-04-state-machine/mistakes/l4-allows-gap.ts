import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-ALLOWS-GAP',
  title: 'the order check lets a skipped index pass',
  fix: "Throw unless index is exactly the store's lastApplied + 1. A higher index means that an entry was left out.",
  step: 5,
};
