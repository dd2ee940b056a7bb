import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NEEDS-HINT',
  title: 'a rejection lowers nextIndex only if it has a conflictIndex',
  fix: 'conflictIndex is optional. If it is undefined, lower nextIndex by one.',
  step: 4,
};
