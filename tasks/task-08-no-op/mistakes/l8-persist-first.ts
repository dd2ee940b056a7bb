import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-PERSIST-FIRST',
  title: 'the log is written to disk before the no-op is appended to it',
  fix: 'Append first, and then call ctx.persist(). A write contains only what the log holds at the time of the call.',
  step: 1,
  affects: ['onElected'],
};
