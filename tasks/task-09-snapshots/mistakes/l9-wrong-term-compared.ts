import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-WRONG-TERM-COMPARED',
  title: "the follower compares its entry's term with the leader's term, instead of lastIncludedTerm",
  fix: "Compare termAt(lastIncludedIndex) with message.lastIncludedTerm. message.term is the leader's current term, which can be later than the snapshot's last entry.",
  step: 7,
};
