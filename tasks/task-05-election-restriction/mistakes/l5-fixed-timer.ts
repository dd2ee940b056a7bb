import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-FIXED-TIMER',
  title: 'the election timer is set to a fixed delay',
  fix: 'Call resetElectionTimer(ctx), which picks a random delay. Voters with equal delays all become candidates at once, and split the votes.',
  step: 6,
  affects: ['onRequestVote'],
};
