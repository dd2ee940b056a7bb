import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MATCH-INDEX',
  title: 'after a reply, matchIndex is not raised',
  fix: "Raise matchIndex to request.lastIncludedIndex too, not only nextIndex. The commit rule counts a follower's entries by its matchIndex.",
  step: 5,
};
