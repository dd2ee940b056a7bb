import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-STALE-READ',
  title: 'a server answers a read without making sure that it has applied every committed write',
  fix: 'Put reads into the log, and reply when their entry is applied. A leader may have been replaced without knowing it.',
  step: 2,
};
