import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-ENTRIES-DISCARDED',
  title: 'entriesFrom returns entries for a discarded index, instead of none',
  fix: 'Return [] if index is at most lastDiscardedIndex. Check that before you slice, because slice counts a negative position from the end.',
  step: 1,
};
