import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-KEEPS-ROLE',
  title: 'a leader or a candidate keeps its role when it hears from the leader of a higher term',
  fix: "Set role to 'follower' for every message that is not stale, whatever the role was. An old leader gets AppendEntries too.",
  step: 1,
};
