import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-KEPT-VOTE',
  title: 'the leader adopts a higher term, but keeps its vote from the old term',
  symptom:
    'After the leader steps down, votedFor still names the server itself. It then rejects every candidate in the new term, although it has not voted in that term.',
  why: 'Figure 2 says to set currentTerm and become a follower. Only the definition of votedFor says that a vote belongs to one term.',
  hints: [
    'S1 voted for itself in term 9, and now adopts term 10. Whom has S1 voted for in term 10?',
    "votedFor is the candidate that received this server's vote in the current term, or null if there is none (Raft Fig. 2, persistent state).",
    "Where you adopt the reply's term, also set votedFor to null. Then persist both.",
  ],
  source: 'Raft §5.1, Fig. 2 (votedFor)',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
