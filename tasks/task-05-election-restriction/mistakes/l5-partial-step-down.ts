import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-PARTIAL-STEP-DOWN',
  title: 'stepping down after a reply leaves the old term, the old vote or the old role in place',
  fix: "Use one helper for every higher term. It sets currentTerm, clears votedFor and leaderId, and sets role to 'follower'.",
  step: 4,
};
