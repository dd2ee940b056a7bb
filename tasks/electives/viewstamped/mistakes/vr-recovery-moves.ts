import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RECOVERY-MOVES',
  title: 'a timeout during a recovery moves to the next view',
  fix: "If the status is 'recovering', broadcast a Recovery and do nothing else. A move would end the recovery with an empty log.",
  step: 4,
};
