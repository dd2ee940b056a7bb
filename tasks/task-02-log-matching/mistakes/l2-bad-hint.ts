import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-BAD-HINT',
  title: 'a rejection has a hint that does not lead the leader to an earlier entry',
  fix: 'Leave the hints out, or send the term of your own entry at prevLogIndex and your first index with that term. If your log is too short, send only conflictIndex: your last index + 1.',
  step: 1,
};
