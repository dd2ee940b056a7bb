import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-MISS-NO-CRASH',
  title: 'a node that misses messages and never restarts is not counted as crashed',
  fix: 'A crashed node need not come back. A miss alone proves a crash, and its position is the witness.',
  step: 1,
};
