import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SINGLE-SIZE',
  title: 'quorumRange returns null if exactly one size is both safe and live',
  fix: 'Both ends of the range are inclusive. Return null only if least is greater than most.',
  step: 1,
};
