import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-STOPS-SHORT',
  title: 'lastApplied ends one below the last entry that should be applied',
  fix: "Entries are numbered from 1. Include the last index in the loop, and set lastApplied to each entry's index, not to its array position.",
  step: 2,
};
