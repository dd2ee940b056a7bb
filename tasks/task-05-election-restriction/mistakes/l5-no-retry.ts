import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-RETRY',
  title: 'a candidate does not start a new term when its election times out',
  symptom: 'After a split vote or lost requests, the candidates wait for ever, and no leader is elected.',
  why: 'A guard against two elections at once seems careful, and so does asking again in the same term.',
  hints: [
    'Three servers each vote for themselves in term 9. What must change before any of them can get another vote?',
    'A candidate whose election times out starts a new election, and increments its term again (Raft §5.2; Fig. 2, rules for candidates).',
    'In startElection, treat a candidate like a follower: increment currentTerm, vote for yourself and ask every peer again.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  step: 3,
  affects: ['startElection'],
};
