import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-THRESHOLD',
  title: 'compact writes although the log has fewer applied entries than any threshold',
  fix: 'Compare lastApplied - lastDiscardedIndex with your threshold, and write nothing below it. compact runs again after each write, so a condition that stays true never stops.',
  step: 3,
};
