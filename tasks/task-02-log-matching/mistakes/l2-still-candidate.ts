import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-STILL-CANDIDATE',
  title: 'a candidate stays a candidate, though another server has won its term',
  symptom:
    'A candidate takes entries from the leader of its term, but still believes that the election is open. It may go on asking for votes, and begin a new term against a leader that works.',
  why: 'The code becomes a follower where it adopts a later term. A message from the leader of the same term doesn’t get there.',
  fix: 'Become a follower on every AppendEntries that is not refused for its term.',
  hints: [
    'Two servers stand for election in term 4, and one of them wins. How does the other one find out, and what does your code do then?',
    'A candidate that receives AppendEntries from a new leader becomes a follower (Raft Fig. 2, rules for candidates). The leader’s term must be at least as high as the candidate’s; an equal one is enough (§5.2).',
    'Set the role after comparing the terms, outside the branch for a later term.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server is still a candidate after it has heard from the leader of its own term',
      seen: ({ rows }) =>
        rows({ tag: 'candidate-same-term' }).some(
          ({ kind, field, value }) => kind === 'state' && field === 'role' && value === 'candidate',
        ),
    },
  ],
};
