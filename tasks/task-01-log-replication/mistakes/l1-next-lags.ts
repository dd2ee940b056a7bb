import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NEXT-LAGS',
  title: 'after a success, nextIndex is not computed from the new matchIndex',
  fix: 'Update matchIndex first, and then set nextIndex to matchIndex + 1. One success can confirm no new entry, or many.',
  step: 4,
};
