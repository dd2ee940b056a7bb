import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-SHARED-ARRAYS',
  title: 'visits share one history or path, so the events of one run appear in another',
  fix: 'Build a new history and a new path for each step, with the spread syntax. push changes the array that the other steps from this visit use too.',
  step: 5,
  affects: ['explore'],
};
