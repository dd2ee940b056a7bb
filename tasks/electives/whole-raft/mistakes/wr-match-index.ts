import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-MATCH-INDEX',
  title: 'an acknowledgement counts for a whole log, instead of only up to the last entry of the answered request',
  fix: "Set matchIndex to the request's previous index plus its number of entries. The leader's log may have grown since, and the follower's may go on with another leader's entries.",
  step: 2,
};
