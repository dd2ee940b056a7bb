import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-SUCCESS-LOWERS',
  title: 'nextIndex is lowered after a success too',
  fix: 'Lower nextIndex only if reply.success is false. Put that code into an else branch, or return after you have handled a success.',
  step: 4,
};
