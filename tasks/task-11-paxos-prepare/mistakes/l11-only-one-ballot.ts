import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-ONLY-ONE-BALLOT',
  title: 'once one ballot has reached phase 2, no later ballot does',
  fix: 'In startPrepare, reset whatever records that phase 2 has started. Phase 2 starts once per ballot, and an attempt can still fail after it has started.',
  step: 4,
};
