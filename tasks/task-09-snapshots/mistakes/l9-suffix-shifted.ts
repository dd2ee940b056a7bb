import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-SUFFIX-SHIFTED',
  title: 'the follower keeps the wrong part of a log that matches the snapshot',
  fix: 'Keep exactly the entries from lastIncludedIndex + 1 on. Get them with log.entriesFrom before you change lastDiscardedIndex.',
  step: 7,
};
