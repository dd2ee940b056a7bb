import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-RENEW-TTL',
  title: 'a renewed lease keeps the ttlMs of the previous one',
  fix: "When applyEntry executes a renew, store the command's ttlMs with the lease. Each renewal chooses its own length.",
  step: 3,
};
