import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-BEFORE-APPLY',
  title:
    'a read without a log entry is answered before the state machine has applied all entries that the read must see',
  fix: 'Save commitIndex when the read arrives, and wait until lastApplied has reached it before you call ctx.query. The state machine can lag behind the commits.',
  step: 6,
  affects: ['onRequest'],
};
