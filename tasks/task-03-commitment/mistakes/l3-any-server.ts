import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-ANY-SERVER',
  title: 'the result is the highest index on any server, however few servers have it',
  fix: 'Sort the indices from high to low, and take the one at position majority - 1. The servers before it have that entry too.',
  step: 1,
};
