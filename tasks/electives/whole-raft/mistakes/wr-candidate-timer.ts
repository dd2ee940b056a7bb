import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-CANDIDATE-TIMER',
  title: 'a candidate never tries again after an election without a winner',
  fix: 'Restart the election timer when an election begins, with a new random timeout. The votes may be split or lost.',
  step: 1,
};
