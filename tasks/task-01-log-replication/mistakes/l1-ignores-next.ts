import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-IGNORES-NEXT',
  title: "the message does not start at the follower's nextIndex",
  fix: 'Read state.nextIndex[peer], and send the entries from there on. matchIndex starts at 0, and the end of your log says nothing about this follower.',
  step: 2,
};
