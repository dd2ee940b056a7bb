import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-PREV',
  title: 'a success confirms the log only up to prevLogIndex, without the entries in its request',
  fix: 'Add request.entries.length to request.prevLogIndex. The follower has stored those entries before it replied.',
  step: 4,
};
