import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-RETRY',
  title: 'a retried request does not get its original result',
  symptom:
    "A client's retry fails because its own first attempt holds the lock. Or a late duplicate acquires a lock that no client will release.",
  why: 'Raft applies each entry once, but a retried request is a new entry.',
  hints: [
    'The reply to an acquire is lost, and the client retries, perhaps at a new leader. What result does the retry get?',
    'A session stores the latest sequence number with its result, and filters duplicates (Raft thesis §6.3).',
    'Store each client\'s latest seq and result in state.machine, including failures. Check seq before you execute a client\'s command. If it equals the stored seq, return the stored result. If it is lower, return the error "stale". If you use a Map, call get and set: map[client] is not part of its contents.',
  ],
  source: 'Raft thesis §6.3',
  step: 2,
  affects: ['applyEntry', 'findExpired'],
};
