import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PLAN-END',
  title: 'the plan does not end at the highest number with a certificate',
  fix: 'Go up to and including the highest seq of any certificate. If that is not above the checkpoint, the plan is empty.',
  step: 3,
};
