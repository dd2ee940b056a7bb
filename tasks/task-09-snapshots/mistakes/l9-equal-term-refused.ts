import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-EQUAL-TERM-REFUSED',
  title: 'a snapshot from the leader of the current term is refused',
  fix: "Refuse only if message.term is strictly below currentTerm. Most snapshots come from the leader of the follower's own term.",
  step: 6,
};
