import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-APPEND-UNSAVED',
  title: 'the log is persisted only after a conflict, so entries that are simply appended are not saved',
  fix: 'Persist after every append, whether or not you truncated first.',
  step: 5,
};
