import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-CUT-POSITION',
  title: 'compaction cuts state.log at the wrong position',
  fix: 'Keep exactly the entries from lastIncludedIndex + 1 on. Get them with log.entriesFrom, because a log index is not a position in state.log.',
  step: 3,
  affects: ['compact'],
};
