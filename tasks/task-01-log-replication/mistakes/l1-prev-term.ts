import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-PREV-TERM',
  title: 'prevLogTerm is not the term of the entry at prevLogIndex',
  fix: 'Use ctx.log.termAt(state, prevLogIndex), which gives 0 at index 0. The entry may be older than your term or your last entry, and state.log[prevLogIndex] is the one after it.',
  step: 2,
};
