import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-REPEATED-PROPOSAL',
  title: 'a repeated proposal of the same value is reported as a second value',
  fix: 'Report ONE-VALUE only if the earlier proposal has a different v. A proposer may send its accept request again.',
  step: 1,
};
