import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-OLD-VOTES',
  title:
    'votes are ignored or deleted once they are old or executed, although a conflicting vote can arrive much later',
  fix: 'Observe and keep every validly signed vote, whatever its sequence number. A conflict proves a lie even after the request was executed.',
  step: 1,
};
