import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NEXT-AT-MATCH',
  title: 'after a success, nextIndex is set to matchIndex, not to the entry after it',
  fix: 'Set nextIndex to matchIndex + 1. The follower already has the entry at matchIndex.',
  step: 4,
};
