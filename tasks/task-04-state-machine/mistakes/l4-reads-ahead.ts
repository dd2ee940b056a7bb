import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-READS-AHEAD',
  title: 'an entry is read before it is committed, and applied after an await, when it may have been replaced',
  fix: 'Read each entry from the log only when its turn comes and commitIndex has reached it. A list made before an await can be stale.',
  step: 4,
  affects: ['applyCommitted'],
};
