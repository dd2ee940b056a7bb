import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WRONG-ENTRY',
  title: 'the entry that is applied is not the one at index lastApplied + 1',
  fix: 'Log indices start at 1, but state.log counts from 0. Let index be lastApplied + 1, and read ctx.log.entriesFrom(state, index)[0].',
  step: 1,
};
