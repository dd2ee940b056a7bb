import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-EMPTY-THROWS',
  title: 'the code reads the last entry of the log, and throws because the log is empty',
  fix: 'The first leader has no last entry. Use ctx.log.termAt(state, ctx.log.lastIndex(state)), which gives 0 for an empty log.',
  step: 1,
};
