import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-MOVES-AGAIN',
  title: 'a message for the current view makes the replica move to that view again',
  fix: "Move only if the message's view is strictly higher than yours. Moving again discards the collected messages, and reopens a view change that may be over.",
  step: 1,
};
