import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-INDEX-ZERO',
  title: 'a promise at index 0 of the history is overlooked',
  fix: 'Index 0 is a valid witness, but it is falsy. Compare the result of findIndex with -1, or a stored index with undefined.',
  step: 1,
};
