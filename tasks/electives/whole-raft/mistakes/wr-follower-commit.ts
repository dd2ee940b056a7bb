import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-FOLLOWER-COMMIT',
  title: "a follower commits beyond the last entry of the leader's message",
  fix: "Limit the leader's commit index to the message's previous index plus its number of entries. Beyond that, the follower's log may still hold another leader's entries.",
  step: 2,
};
