import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ELECTION-ENTRIES',
  title: 'entriesInElections is not the number of entries in the messages of kind election',
  fix: 'Select the messages by kind, and add up the lengths of their entries. The entries are in the promises, which are replies and have no attempt.',
  step: 4,
};
