import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-COMMITTED-WAITERS',
  title: 'on a step-down, the waiters of committed entries may never get a reply',
  fix: "Send 'unknown' to every waiter, wherever its index is. A snapshot may cover a committed entry, and then your loop never applies it.",
  step: 2,
};
