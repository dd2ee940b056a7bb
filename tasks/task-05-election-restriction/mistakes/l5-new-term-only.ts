import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NEW-TERM-ONLY',
  title: 'a server votes only if the request has a higher term than its own',
  symptom:
    "A server rejects every candidate in its current term, even if it has not voted yet. So one candidate that can't win blocks all others in that term, and elections take longer.",
  why: 'A RequestVote usually has a higher term, so "higher term" and "has not voted yet" look like the same condition.',
  hints: [
    'S2 adopted term 5 from a candidate that it rejected. Now S4 requests a vote in term 5. Has S2 voted in term 5 yet?',
    "Only a term below currentTerm is stale. Otherwise, grant the vote if the candidate's log is up-to-date and you have not voted for another server (Raft Fig. 2, RequestVote RPC, receiver 1 and 2).",
    'Use < instead of <= in the check for a stale term, and adopt the term only if it is higher. Then decide by votedFor and the logs.',
  ],
  source: 'Raft §5.2, Fig. 2 (RequestVote RPC, receiver 1 and 2)',
  step: 1,
  affects: ['onRequestVote'],
};
