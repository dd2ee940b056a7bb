import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-EQUAL-TOKEN',
  title: 'a token that equals the highest one is rejected',
  fix: 'Reject only a token that is strictly lower. A holder uses the same token for all its requests.',
  step: 4,
};
