import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-UNSAVED-REPLY',
  title: 'a promise or a vote is not written to disk before the reply',
  fix: 'Call ctx.persist() before every promise and every vote. Do so even if promised stays the same, because onBallot may have raised it only in memory.',
  step: 2,
};
