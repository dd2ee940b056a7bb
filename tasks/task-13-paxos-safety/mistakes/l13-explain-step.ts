import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAIN-STEP',
  title: "an explanation's step is not the index of its proposal in the history",
  fix: 'Take the index from the whole list of events. Filtering the list first changes the positions.',
  step: 4,
};
