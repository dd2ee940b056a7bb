import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TERMS-REVERSED',
  title: 'the log with the lower last term counts as more up-to-date',
  fix: "If the last terms differ, return whether the candidate's is the higher one.",
  step: 1,
};
