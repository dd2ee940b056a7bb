import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-WRONG-ENTRY',
  title: 'the loop applies the entry next to the one that it should',
  fix: 'The next entry has index lastApplied + 1. Log indices start at 1, so that is ctx.log.entriesFrom(state, index)[0], or state.log[index - 1].',
  step: 2,
};
