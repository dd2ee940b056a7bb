import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-THROWS',
  title: 'the code reads the entry at commitIndex, and throws because nothing is committed yet',
  fix: 'There is no entry at index 0. Use ctx.log.termAt(state, state.commitIndex), which gives 0 there.',
  step: 4,
};
