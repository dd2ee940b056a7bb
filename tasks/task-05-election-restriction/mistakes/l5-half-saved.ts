import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-HALF-SAVED',
  title: 'a write saves a cleared or new vote together with the old term',
  fix: 'Change currentTerm and votedFor together, and call ctx.persist() only after both. A crash can follow any write.',
  step: 2,
  affects: ['onRequestVote'],
};
