import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-SAME-TERM',
  title: "a message from the follower's own term is rejected as stale",
  fix: 'Reject only a lower term, with <. Almost every message of the current leader has the same term as you.',
  step: 1,
};
