import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-CONFLICT-KEPT',
  title:
    'the follower keeps its later entries, although its entry at lastIncludedIndex has another term than the snapshot',
  fix: 'Keep them only if termAt(lastIncludedIndex) equals lastIncludedTerm exactly, and otherwise empty the log. Read that term before you store the new snapshot.',
  step: 7,
};
