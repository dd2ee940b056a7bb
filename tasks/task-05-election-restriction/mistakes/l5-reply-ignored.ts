import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REPLY-IGNORED',
  title: 'a higher term in a rejection is ignored',
  fix: 'Compare reply.term with currentTerm before you look at voteGranted, and step down if it is higher. Such a term always comes with a rejection.',
  step: 4,
};
