import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PROMISE-AS-REPLICATION',
  title: 'a promise counts as replication because it carries entries',
  fix: 'Test for an election first, by requestType. A reply has the kind of its request, whatever it carries.',
  step: 1,
};
