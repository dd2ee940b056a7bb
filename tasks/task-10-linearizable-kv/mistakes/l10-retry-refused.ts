import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-RETRY-REFUSED',
  title: 'the server refuses a retry as still in progress, even after its entry was lost',
  fix: 'Propose every request, also one that you have seen before. A later leader may have replaced its entry, and the sessions already prevent a second execution.',
  step: 6,
  affects: ['onRequest'],
};
