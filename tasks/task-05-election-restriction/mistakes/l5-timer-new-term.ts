import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TIMER-NEW-TERM',
  title: 'the timer restarts only for a vote that also raises the term, not for a first vote in the current term',
  fix: 'Call resetElectionTimer(ctx) on the path that grants the vote, with no further condition.',
  step: 6,
  affects: ['onRequestVote'],
};
