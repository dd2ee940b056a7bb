import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-UNSORTED',
  title: 'the indices are read in the order of the servers, without being sorted',
  fix: 'Sort the list with (a, b) => b - a before you read it. toSorted returns a new list, so use its result.',
  step: 1,
};
