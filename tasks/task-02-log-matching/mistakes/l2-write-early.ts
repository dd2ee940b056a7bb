import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-WRITE-EARLY',
  title: 'the state is persisted before its last change, and not again afterwards',
  fix: 'ctx.persist() saves the term, the vote and the log as they are at that moment. Call it after you have changed them, not before.',
  step: 5,
  affects: ['onAppendEntries'],
};
