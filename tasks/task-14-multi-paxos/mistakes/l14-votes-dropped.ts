import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-VOTES-DROPPED',
  title: 'votes that have arrived for an open slot are lost',
  fix: "Keep a separate list of voters for each slot, and change only that slot's list. Read and update it with no await in between.",
  step: 5,
};
