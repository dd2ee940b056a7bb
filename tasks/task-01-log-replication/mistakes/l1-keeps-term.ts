import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-KEEPS-TERM',
  title: 'the leader steps down, but does not adopt the higher term',
  fix: 'Also set currentTerm to reply.term, before you persist. The cleared vote belongs to that term.',
  step: 6,
};
