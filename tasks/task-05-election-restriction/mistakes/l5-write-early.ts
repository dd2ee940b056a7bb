import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-WRITE-EARLY',
  title: 'the voter persists before it adopts the higher term, so the write does not include that term',
  fix: 'ctx.persist() saves the state as it is at that moment. Call it after you have changed currentTerm and votedFor.',
  step: 2,
  affects: ['onRequestVote'],
};
