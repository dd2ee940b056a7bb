import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-NOT-OWNER',
  title: "a release or renewal succeeds although its client or its token is not the current holder's",
  symptom: 'A former holder frees the lock of the current one, and a third client acquires it.',
  why: 'A well-behaved client releases only what it acquired. But it may not know that its lease has expired.',
  hints: [
    "C1's lease expires, and the lock is granted again. Then C1's release arrives. Whose lease does it end?",
    'A token identifies one particular grant of a lock (Burrows 2006, §2.4).',
    'For renew and release, return the error "not-holder" unless both client and token match the current lease.',
  ],
  source: 'Burrows 2006, §2.4',
  step: 1,
  affects: ['applyEntry', 'findExpired'],
};
