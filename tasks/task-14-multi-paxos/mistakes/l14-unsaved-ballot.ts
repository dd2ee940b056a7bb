import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-UNSAVED-BALLOT',
  title: 'the prepares are sent before the new ballot is stored in promised and written to disk',
  fix: 'Set promised to the new ballot, call ctx.persist(), and only then send. The candidate counts its own promise, and must not reuse the ballot after a crash.',
  step: 3,
  affects: ['startPrepare'],
};
