import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-NO-COMPACTION',
  title: 'a server shortens its log only while it leads, or only when every follower has the entries',
  fix: 'Let every server take snapshots of what it has applied. A follower that is left behind gets the snapshot instead of the entries.',
  step: 5,
};
