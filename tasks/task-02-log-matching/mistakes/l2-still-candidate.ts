import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-STILL-CANDIDATE',
  title: 'a candidate does not step down when another server wins its term',
  symptom:
    'A candidate accepts entries from the leader of its term, but stays a candidate. It may keep asking for votes, and may start a new election that disrupts a healthy leader.',
  why: 'The code becomes a follower only in the branch for a higher term. A message from the leader of the same term skips that branch.',
  hints: [
    'Two servers are candidates in term 4, and one of them wins. How does the loser find out, and what does your code do then?',
    'A candidate steps down when it receives AppendEntries with a term at least as high as its own. An equal term is enough (Raft §5.2; Fig. 2, rules for candidates).',
    'Become a follower on every AppendEntries whose term is at least currentTerm. So set the role after you have rejected a stale term, and outside the branch for a higher term.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  step: 1,
  affects: ['onAppendEntries'],
};
