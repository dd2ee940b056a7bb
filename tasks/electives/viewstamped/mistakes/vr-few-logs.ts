import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-FEW-LOGS',
  title: 'the new primary starts the view with fewer than f + 1 logs',
  fix: 'Wait for DoViewChanges from ctx.f other replicas, and count your own log once. A StartViewChange carries no log, so it does not count.',
  step: 2,
};
