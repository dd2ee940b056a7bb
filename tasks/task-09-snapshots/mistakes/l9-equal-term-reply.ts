import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-EQUAL-TERM-REPLY',
  title: 'a reply from its own term makes the leader step down',
  fix: 'Step down only if reply.term is strictly higher than currentTerm. A follower that accepts the snapshot replies with the same term.',
  step: 5,
};
