import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NO-STEP-DOWN',
  title: 'the leader ignores a higher term in a reply',
  fix: "If reply.term is higher than currentTerm, adopt it, clear votedFor, set role to 'follower', persist and return. request.term is your own term, so it is never higher.",
  step: 6,
};
