import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-NO-PERSIST',
  title: 'a higher term from a reply is not persisted',
  fix: 'Call ctx.persist() after you have changed currentTerm and votedFor. Otherwise a crash takes this server back to its old term.',
  step: 5,
};
