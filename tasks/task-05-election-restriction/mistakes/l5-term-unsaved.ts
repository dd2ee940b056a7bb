import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TERM-UNSAVED',
  title: 'a rejection reports a higher term that has not been persisted',
  fix: 'Call ctx.persist() whenever currentTerm or votedFor has changed, also on the paths that reject the candidate.',
  step: 2,
};
