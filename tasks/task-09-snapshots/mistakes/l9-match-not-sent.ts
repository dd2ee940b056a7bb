import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MATCH-NOT-SENT',
  title: 'matchIndex is raised beyond the end of the snapshot that was sent',
  fix: 'Use request.lastIncludedIndex. The reply confirms only that snapshot, and the leader may have compacted or appended since.',
  step: 5,
};
