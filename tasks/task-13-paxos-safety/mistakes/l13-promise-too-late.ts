import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PROMISE-TOO-LATE',
  title: 'promises that come after a proposal count for it',
  fix: 'Use only the promises before the proposal. Until an acceptor has promised, it can still vote for a lower ballot.',
  step: 3,
};
