import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-CLEARED-VOTE',
  title: 'a server clears its vote although its term stays the same, for example when a heartbeat makes it a follower',
  fix: 'Clear the vote only when the term rises. Otherwise a late request can get a second vote in the same term.',
  step: 1,
};
