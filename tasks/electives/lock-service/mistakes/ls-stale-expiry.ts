import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-STALE-EXPIRY',
  title: 'a stale expire entry ends a newer lease',
  symptom: 'A client is told that its renewal succeeded, and loses the lock in the next entry.',
  why: 'The lease had run out when the leader checked, but other entries can be applied before the expire entry.',
  hints: [
    'A renew is in the log but not yet applied, and the leader proposes an expire. What happens next?',
    'A granted lease may be extended, but never cut short (Burrows 2006, §2.8).',
    "Store the entry's index with the lease on every successful acquire and renew. Let an expire command end the lease only if its `since` equals that index.",
  ],
  source: 'Burrows 2006, §2.8',
  step: 1,
  affects: ['applyEntry', 'findExpired'],
};
