import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-RESTART-NO-CRASH',
  title: 'a restart with no missed message before it is not counted as a crash',
  fix: 'Only a crashed node restarts. So a restart alone proves a crash, and its position is the witness.',
  step: 1,
};
