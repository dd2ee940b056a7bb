import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-STALE-REQUEST',
  title: 'a request from a lower term can still get the vote',
  fix: 'Reject the request if message.term is lower than currentTerm, whatever votedFor says. Your vote belongs to your current term.',
  step: 1,
};
