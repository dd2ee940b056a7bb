import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-JOINS-ONCE',
  title: 'a replica that is already changing views does not follow others to a higher view',
  fix: 'Check for f + 1 higher views in any status. The others may have given up on the view that this replica waits for.',
  step: 4,
};
