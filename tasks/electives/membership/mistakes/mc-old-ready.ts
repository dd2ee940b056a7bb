import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OLD-READY',
  title: 'a commit from an earlier term makes a new leader ready for changes',
  fix: 'Check on every request that the entry at state.commitIndex has state.currentTerm. Each new term can have a new rival, and state.own outlives a term.',
  step: 6,
};
