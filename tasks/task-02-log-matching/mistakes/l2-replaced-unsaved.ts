import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-REPLACED-UNSAVED',
  title: 'the log is persisted only if it grows, so a replaced entry is not saved',
  fix: 'Persist after every truncation or append. A replaced entry can leave the log as long as before, or shorter.',
  step: 5,
  affects: ['onAppendEntries'],
};
