import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LAST-REJECTED',
  title: "the consistency check treats the follower's last entry as missing",
  fix: 'A log of n entries has the indices 1 to n, so prevLogIndex may equal its length. You need no length test: ctx.log.termAt gives undefined for a missing entry.',
  step: 1,
};
