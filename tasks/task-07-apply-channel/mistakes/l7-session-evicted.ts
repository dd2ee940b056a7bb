import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SESSION-EVICTED',
  title: "a client's session is deleted, so a later retry is executed again",
  fix: 'Keep every session for good, even after a reply or when there are many. A client may retry at any time.',
  step: 3,
};
