import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-STAYS-CANDIDATE',
  title: 'a candidate stays a candidate after a snapshot from the leader of its own term',
  fix: "Set role to 'follower' for an equal term too, not only for a higher one. The message proves that another server has won this term.",
  step: 6,
};
