import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-ALLOWS-REPEAT',
  title: 'the order check lets a repeated index pass',
  fix: "Throw unless index is exactly the store's lastApplied + 1. A lower index means that an entry would run twice.",
  step: 5,
};
