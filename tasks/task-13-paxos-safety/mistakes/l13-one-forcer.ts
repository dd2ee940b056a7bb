import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ONE-FORCER',
  title: 'forcedBy lists only one acceptor, although several reported the highest ballot',
  fix: 'First find the highest acceptedN. Then list every acceptor whose promise reports exactly that ballot.',
  step: 4,
};
