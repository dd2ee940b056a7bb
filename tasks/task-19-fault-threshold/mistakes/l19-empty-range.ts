import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-EMPTY-RANGE',
  title: 'quorumRange returns a range although no size is both safe and live',
  fix: 'Return null if least is greater than most. That happens whenever n is less than 3f + 1.',
  step: 1,
};
