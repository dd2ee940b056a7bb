import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-STALE-EXPIRY',
  title: 'an expiry ends a later lease than the one that it names',
  symptom: 'A client is told that its renewal succeeded, and loses the lock in the next entry.',
  why: 'The lease was overdue when the leader looked, but other entries can come first.',
  fix: 'Expire a lease only if it still is the one that the leader timed.',
  hints: [
    'A renew is in the log but not yet applied, and the leader proposes an expire. What happens next?',
    'A granted lease may be extended, but never cut short (Burrows 2006, §2.8).',
    'Record the entry’s index on every acquire and renew, and compare it with since.',
  ],
  source: 'Burrows 2006, §2.8',
  affects: ['applyEntry', 'findExpired'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'an expire for an earlier lease succeeds',
      seen: ({ rows }) => rows({ tag: 'stale-expiry', details: { op: 'expire', got: 'ok' } }).length > 0,
    },
  ],
};
