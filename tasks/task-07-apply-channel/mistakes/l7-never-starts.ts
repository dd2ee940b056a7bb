import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NEVER-STARTS',
  title: 'no committed entry is ever applied',
  fix: 'Check that onCommitAdvanced starts the loop, and that the loop runs while lastApplied is below commitIndex. A flag in state.own is undefined at first, not false.',
  step: 1,
};
