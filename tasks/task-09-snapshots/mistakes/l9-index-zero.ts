import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-INDEX-ZERO',
  title: 'termAt does not return 0 for index 0 before the first compaction',
  fix: 'state.snapshot is null until then, so use state.snapshot?.lastIncludedTerm ?? 0. The first AppendEntries needs that 0 as its prevLogTerm.',
  step: 1,
};
