import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-NEGATIVE',
  title: 'a new leader starts matchIndex at -1, as if log indices started at 0',
  fix: 'Start matchIndex at 0. The first entry has index 1, so 0 already means that nothing is confirmed.',
  step: 1,
};
