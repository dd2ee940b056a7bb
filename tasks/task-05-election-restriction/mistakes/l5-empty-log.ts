import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-EMPTY-LOG',
  title: 'the code reads the last entry of an empty log',
  fix: 'Use ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0. An empty log ends at index 0, with term 0.',
  step: 1,
};
