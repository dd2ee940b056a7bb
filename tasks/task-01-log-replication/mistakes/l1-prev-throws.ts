import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-PREV-THROWS',
  title: 'the code reads the term of a previous entry that does not exist',
  fix: 'Use ctx.log.termAt(state, prevLogIndex) ?? 0. It takes a log index, and gives 0 at index 0, where there is no entry.',
  step: 2,
};
