import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-TERM-SAVED-EARLY',
  title: 'the leader persists before it has changed both currentTerm and votedFor',
  fix: 'ctx.persist() saves the state as it is at that moment. Call it last, after the new term and the cleared vote.',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
