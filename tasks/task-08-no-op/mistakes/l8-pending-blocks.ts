import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-PENDING-BLOCKS',
  title: 'the leader refuses reads while any entry of its log is uncommitted',
  fix: "Don't compare commitIndex with the last index. A read only needs the committed entries, and a busy leader nearly always has an uncommitted one.",
  step: 3,
};
