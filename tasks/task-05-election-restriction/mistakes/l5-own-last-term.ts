import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OWN-LAST-TERM',
  title: "the voter's own lastLogTerm is not the term of its last entry",
  fix: 'Use ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0. currentTerm can be much higher, and state.log[lastIndex] is past the end of the array.',
  step: 1,
};
