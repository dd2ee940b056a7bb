import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-UNCOMMITTED-PHASE',
  title: 'uncommitted is not computed from all the entries that were submitted and committed before the crash',
  fix: 'Take both submitted and commits from beforeCrash, and subtract the number of commits. The steady phase ends earlier, and only a successful reply is a commit.',
  step: 4,
};
