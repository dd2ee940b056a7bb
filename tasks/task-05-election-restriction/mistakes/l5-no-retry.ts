import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-RETRY',
  title: 'a candidate does not start a new term when its election times out',
  symptom: 'After a split vote or lost requests, the candidates wait for ever, and no leader is elected.',
  why: 'A guard against two elections at once seems careful, and so does asking again in the same term.',
  fix: 'Start an election in the next term on every timeout, also as a candidate.',
  hints: [
    'Three servers each vote for themselves in term 9. What must change before any of them can get another vote?',
    'A candidate whose election times out starts a new election, and increments its term again (Raft §5.2; Fig. 2, rules for candidates).',
    'In startElection, treat a candidate like a follower: increment currentTerm, vote for yourself and ask every peer again.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  step: 3,
  affects: ['startElection'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the first timeout raises the term, but the second does not',
      seen: ({ rows }) =>
        rows({ tag: 'second-election', field: 'currentTerm' }).some(
          ({ value, should }) => value === Number(should) - 1,
        ) &&
        rows({ withoutTag: 'second-election', field: 'currentTerm', details: { call: 'startElection' } }).length === 0,
    },
  ],
};
