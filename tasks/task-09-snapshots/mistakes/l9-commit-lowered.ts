import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-COMMIT-LOWERED',
  title: 'restoring a snapshot lowers a commitIndex that was already higher',
  fix: 'In restore, set commitIndex to the higher of its old value and lastIncludedIndex. Entries after the snapshot that were committed stay committed.',
  step: 7,
};
