import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TERM-UNSAVED',
  title: 'a higher term is not persisted before the reply, unless the log changes too',
  fix: 'Call ctx.persist() after you adopt the term and clear the vote. If you test for a higher term again later, it is too late: currentTerm has changed by then.',
  step: 5,
};
