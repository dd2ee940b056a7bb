import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-TERM-UNSAVED',
  title: 'the leader adopts a higher term, but does not persist it',
  fix: 'Call ctx.persist() after you have set currentTerm and votedFor. Otherwise a restart brings back the old term.',
  step: 6,
};
