import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-POSITION',
  title: 'a log index is used as a position in state.log, which is wrong once a snapshot has discarded entries',
  fix: 'Entry i is at state.log[i - state.lastDiscardedIndex - 1]. Convert lastApplied in the same way before you slice or loop with it.',
  step: 1,
};
