import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SINGLE-COMMIT',
  title: 'the leader looks for entries to commit only when a reply arrives, so a single server never commits',
  fix: 'Also try to advance the commit index right after the leader appends an entry. Its own copy may be a majority.',
  step: 2,
};
