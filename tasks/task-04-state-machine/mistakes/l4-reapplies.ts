import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-REAPPLIES',
  title: 'a later call starts with an entry that is already applied',
  fix: 'Start at lastApplied + 1. lastApplied is the index of the last entry that is done, and it keeps its value between calls.',
  step: 2,
};
