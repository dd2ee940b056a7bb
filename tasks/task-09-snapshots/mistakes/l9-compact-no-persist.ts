import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-COMPACT-NO-PERSIST',
  title: 'compaction changes the log and the snapshot only in memory',
  fix: 'Call ctx.persist() once, after you have set snapshot, log and lastDiscardedIndex. Until then, the disk keeps the long log.',
  step: 3,
};
