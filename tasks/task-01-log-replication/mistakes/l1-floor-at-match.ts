import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-FLOOR-AT-MATCH',
  title: 'rejections can lower nextIndex to matchIndex, which is one too low',
  fix: 'The lowest value for nextIndex is matchIndex + 1. The follower has the entry at matchIndex already.',
  step: 6,
};
