import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NEWEST-ONLY',
  title: 'a limit on the size of a message drops the first missing entries',
  fix: "Keep the oldest missing entries, and leave out the newest. The follower stores the message's first entry right after prevLogIndex.",
  step: 2,
};
