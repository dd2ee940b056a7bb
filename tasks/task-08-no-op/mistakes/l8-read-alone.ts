import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-ALONE',
  title: 'a leader without peers serves reads before its no-op is committed',
  fix: 'Remove the exception for a cluster of one. After a restart, its commitIndex is 0 until the new no-op is committed.',
  step: 4,
  affects: ['canServeRead'],
};
