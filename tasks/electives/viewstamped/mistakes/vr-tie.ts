import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-TIE',
  title: 'among logs with the same lastNormalView, the new primary does not take the longest',
  fix: 'If the views are equal, compare the lengths of the logs. The longer one contains the shorter, and its last operations may be committed.',
  step: 2,
};
