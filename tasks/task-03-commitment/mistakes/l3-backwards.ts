import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-BACKWARDS',
  title: 'commitIndex can decrease, because the code does not compare the new value with the old one',
  symptom:
    "Right after an election, the followers have confirmed few entries, and the leader's commitIndex decreases. Entries that were committed, and perhaps applied, count as uncommitted again.",
  why: 'A majority never loses committed entries, so the comparison seems unnecessary. But a new leader resets matchIndex to 0, and must learn again which entries its followers hold.',
  hints: [
    'A server with commitIndex 3 has just won an election, and so far its followers have confirmed only entry 1. What does your function return?',
    'commitIndex never decreases (Raft Fig. 2, volatile state on all servers). The leader only looks for an index N > commitIndex (Fig. 2, last rule for leaders).',
    'Return the index that you have found only if it is higher than commitIndex. Otherwise return commitIndex.',
  ],
  source: 'Raft Fig. 2',
  step: 2,
  affects: ['nextCommitIndex'],
};
