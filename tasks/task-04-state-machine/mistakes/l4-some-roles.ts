import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-SOME-ROLES',
  title: 'entries are applied only in some roles',
  fix: 'Remove the test of the role. Every server keeps its own store up to date, whether it leads, follows or is a candidate.',
  step: 2,
};
