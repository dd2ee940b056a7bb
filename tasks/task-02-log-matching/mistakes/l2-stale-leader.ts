import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-STALE-LEADER',
  title: 'a message from a lower term is not rejected before it changes the state',
  fix: 'Begin the function with the test message.term < state.currentTerm, and return the rejection at once. Only then touch the role, the term or the log.',
  step: 1,
};
