import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-COMMITS-FOR-CLIENTS',
  title: 'the leader tries to commit after a reply only while a client waits',
  fix: 'Run the commit rule after every reply, even if state.waiting is empty. An entry may have no client, and must still be committed and applied.',
  step: 3,
  affects: ['onReplicated'],
};
