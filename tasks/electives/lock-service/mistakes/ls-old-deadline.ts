import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-OLD-DEADLINE',
  title: "a new lease keeps the previous lease's deadline or starting time",
  symptom: 'A holder loses its lock right after a successful renewal.',
  why: 'The lock and the token are unchanged, so it looks like the same lease.',
  hints: [
    'A renewal has a ttlMs of its own, and arrives just before the deadline. Which start and which duration does your code use from then on?',
    'A renewal moves the end of the lease (Burrows 2006, §2.8).',
    "Store the renewal's ttlMs, and tie each deadline to the index of the lease's entry.",
  ],
  fixes: {
    applyEntry:
      "On each successful acquire and renew, store the command's ttlMs and the entry's index with the lease. If you set deadlines in applyEntry, set a new one too.",
    findExpired:
      'Tie each deadline to the index of the entry that began the lease, not to the lock or the token. A renewal keeps both of those, but needs a new deadline with its own ttlMs.',
  },
  source: 'Burrows 2006, §2.8',
  step: 3,
  affects: ['applyEntry', 'findExpired'],
};
