import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-SNAPSHOT-NOT-STORED',
  title: 'compaction discards entries, but does not store the snapshot',
  fix: 'takeSnapshot only returns the snapshot. Assign it to state.snapshot before you persist.',
  step: 3,
};
