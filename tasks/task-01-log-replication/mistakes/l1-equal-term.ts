import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-EQUAL-TERM',
  title: 'the leader steps down for a term that is not higher than its currentTerm',
  fix: 'Step down only if reply.term > state.currentTerm. An equal or lower term is no sign of a newer election, even if it is higher than request.term.',
  step: 6,
};
