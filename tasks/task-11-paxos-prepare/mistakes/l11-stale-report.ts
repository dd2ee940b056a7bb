import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-STALE-REPORT',
  title: 'a promise reports the vote from before an await, and misses a newer vote',
  fix: 'Read acceptedN and acceptedV when you set state.promised, with no await in between. Until then, the acceptor can still vote for a lower ballot.',
  step: 6,
  affects: ['onPrepare'],
};
