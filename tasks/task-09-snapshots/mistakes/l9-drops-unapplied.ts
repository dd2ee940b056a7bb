import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-DROPS-UNAPPLIED',
  title: 'compaction also discards the entries that are not applied yet',
  fix: 'Keep the entries after lastApplied. The snapshot does not cover them, and the leader may have counted them.',
  step: 3,
};
