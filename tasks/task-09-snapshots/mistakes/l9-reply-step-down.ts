import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-STEP-DOWN',
  title: 'a reply with a higher term does not make the leader step down at once and completely',
  fix: "Check for a higher term first. Then set currentTerm, set votedFor to null and role to 'follower', all before any await, and persist.",
  step: 5,
};
