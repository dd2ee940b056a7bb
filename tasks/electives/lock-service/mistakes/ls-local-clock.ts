import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LOCAL-CLOCK',
  title: 'a replica ends a lease by its own clock',
  symptom: 'One replica grants a lock that another still considers held. After a change of leader, it has two holders.',
  why: 'On a single server, checking the deadline when a request arrives is the natural design.',
  hints: [
    'A follower applies the same entries a minute later than the leader did. Does it get the same results?',
    'A replicated state machine must be deterministic (Raft §2).',
    "Don't let the clock decide a result in applyEntry, and don't free locks anywhere else. A lease expires only when an expire entry is applied.",
  ],
  fixes: {
    applyEntry:
      "Compute each result only from the entry and state.machine. Don't let the clock decide it: a lease lasts until a release or an expire entry is applied.",
    findExpired:
      'In findExpired, only return the expire commands, and leave state.machine unchanged. The lock becomes free when every replica applies that entry.',
  },
  source: 'Raft §2',
  step: 1,
  affects: ['applyEntry', 'findExpired'],
};
