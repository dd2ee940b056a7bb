import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SHARED-SESSION',
  title: "all clients share one session, so one client's request is taken for another's retry",
  fix: 'Keep a separate session for each clientId. Every client numbers its requests independently.',
  step: 3,
};
