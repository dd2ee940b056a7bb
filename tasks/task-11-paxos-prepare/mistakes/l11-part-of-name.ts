import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-PART-OF-NAME',
  title: 'only a part of each name is compared, so two proposers such as C1 and C11 count as the same',
  fix: 'Compare the whole names, because they run up to C99.',
  step: 1,
};
