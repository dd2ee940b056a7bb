import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-EMPTY-AS-REPLICATION',
  title: 'an AppendEntries or a decide counts as replication even if it has no entries',
  fix: 'For both types, return heartbeat unless requestHasEntries is true. Without entries, they only show that the leader is alive and what is committed.',
  step: 1,
};
