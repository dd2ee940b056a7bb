import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-MISSES-COMMITS',
  title: 'entries that are committed during an await are left unapplied',
  fix: 'Read commitIndex again after every await, and clear any busy flag right after the last check. The call that found you busy does not come back.',
  step: 4,
  affects: ['applyCommitted'],
};
