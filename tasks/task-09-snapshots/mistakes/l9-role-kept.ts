import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-ROLE-KEPT',
  title: 'a leader or candidate keeps its role when it accepts a snapshot',
  fix: "Set role to 'follower' whenever the message's term is not stale. Its sender is the leader of that term.",
  step: 6,
};
