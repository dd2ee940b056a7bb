import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-NO-WAITER-THROWS',
  title: 'the code assumes that a client waits for every entry, and throws if none does',
  fix: 'Do nothing if no waiter has this index. Followers apply entries too, and have no waiters for them.',
  step: 1,
};
