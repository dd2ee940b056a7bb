import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-OWN-TERM',
  title: 'committed entries from earlier terms are not applied',
  fix: 'Apply every entry up to commitIndex, whatever its term. The rule about the current term is for the leader that commits, not for the server that applies.',
  step: 4,
  affects: ['applyCommitted'],
};
