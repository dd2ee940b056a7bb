import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-BACKWARDS',
  title: 'commitIndex can go down, because the new value is not compared with the old one',
  symptom:
    'Right after an election, when the followers have confirmed little yet, the leader’s commitIndex falls: entries that it has committed, and perhaps applied, count as uncommitted again.',
  why: 'A majority doesn’t lose what it holds, so a comparison seems unnecessary. But a new leader starts with matchIndex 0, and has to learn again what its followers hold.',
  fix: 'Return the new index only if it is higher than commitIndex; otherwise return commitIndex.',
  hints: [
    'A server with commitIndex 3 has just won an election, and so far its followers have confirmed only entry 1. What does your function return?',
    'commitIndex increases monotonically (Raft Fig. 2, volatile state on all servers); the leader looks for an N > commitIndex (rules for leaders, the last one).',
    'Compare the index that you have found with commitIndex before you return it, or return the larger of the two.',
  ],
  source: 'Raft Fig. 2',
  affects: ['nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'commitIndex goes back to what a majority is known to hold',
      seen: ({ rows }) => rows({ tag: 'majority-below-commit' }).some(({ value }) => value === 1),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'commitIndex doesn’t rise where it should',
      seen: ({ rows }) => rows({ tag: 'highest-replicated' }).length > 0,
    },
    { kind: 'rule', weight: 1, says: 'a server lowered its commitIndex', seen: ({ broke }) => broke('COMMIT-MONO') },
  ],
};
