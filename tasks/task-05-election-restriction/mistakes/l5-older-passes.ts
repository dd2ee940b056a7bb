import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OLDER-PASSES',
  title: 'a candidate with a lower last term passes if its log is long enough',
  fix: "Return false if the candidate's last term is lower. Compare the lengths only if the last terms are equal.",
  step: 5,
};
