import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-NEXT-ENTRY',
  title: 'the decision to serve reads depends on the entry after commitIndex, instead of the one at commitIndex',
  fix: 'Log indices start at 1, but state.log counts from 0. Use ctx.log.termAt(state, state.commitIndex), which takes a log index.',
  step: 3,
};
