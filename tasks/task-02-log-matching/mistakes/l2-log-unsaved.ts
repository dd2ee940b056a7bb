import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LOG-UNSAVED',
  title: 'new entries are not persisted before the reply that confirms them',
  fix: 'Call ctx.persist() after the last change to the log, also if the term has not changed. A write saves the log as it is at that moment.',
  step: 5,
};
