import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-ASCENDING',
  title: 'the indices are sorted from low to high, but read as if the highest came first',
  fix: 'Sort from the highest index down, with (a, b) => b - a. The index at position majority - 1 is then on a majority of the servers, also if their number is even.',
  step: 1,
};
