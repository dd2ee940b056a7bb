import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-BACKUP-ASSIGNS',
  title: 'a backup assigns a sequence number too, although only the primary may do so',
  fix: 'Return unless ctx.id equals ctx.primaryOf(state.view). Clients send their retries to all replicas.',
  step: 1,
};
