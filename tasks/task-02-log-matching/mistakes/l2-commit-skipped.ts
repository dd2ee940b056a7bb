import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-COMMIT-SKIPPED',
  title: 'some accepted messages do not update commitIndex, such as heartbeats or those with no new entry',
  fix: 'Update commitIndex on every path that replies with success: outside the code that stores entries, and before any early return. Followers often learn of a commit from a heartbeat.',
  step: 4,
};
