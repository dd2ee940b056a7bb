import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NO-WAITER-STOPS',
  title: 'applying stops at an entry for which no client waits',
  fix: 'Go on to the next entry if there is no waiter. Followers have none at all, and a leader has none for the entries of earlier leaders.',
  step: 1,
};
