import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-MISSING-THROWS',
  title: 'the consistency check reads the term of an entry that does not exist',
  fix: 'prevLogIndex can be 0, or beyond the end of your log. ctx.log.termAt(state, prevLogIndex) handles both: it gives 0 at index 0, and undefined for a missing entry.',
  step: 1,
};
