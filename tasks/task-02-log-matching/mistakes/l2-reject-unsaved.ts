import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-REJECT-UNSAVED',
  title: 'a rejection reports a higher term that has not been persisted',
  fix: 'Call ctx.persist() right after you adopt the term and clear the vote, before the consistency check can return.',
  step: 5,
};
