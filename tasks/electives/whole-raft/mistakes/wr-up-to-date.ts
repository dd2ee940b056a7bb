import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-UP-TO-DATE',
  title: 'a voter does not compare the logs by their last terms first, and by their lengths if those terms are equal',
  fix: "Vote only if the candidate's last term is higher than yours, or equal with a last index at least as high. Otherwise the winner may lack a committed entry.",
  step: 2,
};
