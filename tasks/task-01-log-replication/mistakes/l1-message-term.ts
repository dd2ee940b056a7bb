import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MESSAGE-TERM',
  title: "the message's term is the term of a log entry, not currentTerm",
  fix: 'Set term to state.currentTerm. A new leader may have no entry from its own term yet, and followers reject a lower term as stale.',
  step: 2,
};
