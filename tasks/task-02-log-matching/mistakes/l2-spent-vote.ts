import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-SPENT-VOTE',
  title: 'an AppendEntries of the current term clears the vote',
  symptom:
    'A server that has voted in this term hears from the leader, forgets its vote, and may vote again in the same term. That makes two leaders of one term possible.',
  why: 'Following a leader is often written as one step: set the term, clear the vote, become a follower. That step is right only for a later term.',
  fix: 'Clear votedFor only where currentTerm rises.',
  hints: [
    'A candidate of term 4 has voted for itself, and hears from the leader of term 4. For whom may it still vote in term 4?',
    'votedFor is the candidate that received the vote in the current term (Raft Fig. 2, persistent state); a server votes at most once in a term (§5.2). A leader’s message changes nothing about that.',
    'Separate the two: a later term sets currentTerm and clears votedFor; a message of any current leader makes you a follower, and leaves votedFor alone.',
  ],
  source: 'Raft §5.2, Fig. 2 (persistent state)',
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server’s vote is gone after a message of the same term',
      seen: ({ rows }) =>
        rows({ tag: 'candidate-same-term' }).some(({ kind, field }) => kind === 'state' && field === 'votedFor'),
    },
  ],
};
