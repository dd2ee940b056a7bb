import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ROUNDED',
  title: 'a metric is rounded',
  fix: 'Return each quotient as it is. Rounding can turn a small difference between the stacks into a tie.',
  step: 3,
};
