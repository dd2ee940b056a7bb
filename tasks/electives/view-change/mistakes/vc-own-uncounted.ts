import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OWN-UNCOUNTED',
  title: 'the timer waits for 2f + 1 other replicas, because this replica does not count itself',
  fix: 'Store your own VIEW-CHANGE when you move, or add one to the count. ctx.broadcast sends it only to the others.',
  step: 5,
};
