import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-ONE-PER-CALL',
  title: 'commitIndex rises by only one entry per call',
  fix: 'Return the highest index that can be committed, not the first one. One reply can confirm many entries, and no further call may follow.',
  step: 2,
};
