import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-INVALID-BLOCKS',
  title: 'a pre-prepare is recorded before it has passed every check, so an invalid one blocks the valid one',
  fix: 'Record a pre-prepare only after the last check. An invalid one must leave its slot free.',
  step: 2,
};
