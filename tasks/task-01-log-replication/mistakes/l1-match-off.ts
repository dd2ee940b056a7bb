import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-OFF',
  title: 'after a success, matchIndex is one above or below the last entry that the follower has confirmed',
  fix: 'matchIndex is the index of the last confirmed entry, counted from 1. Only nextIndex gets the + 1.',
  step: 4,
};
