import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-SPENT-VOTE',
  title: 'an AppendEntries from the current term clears votedFor',
  symptom:
    'A server votes, receives an AppendEntries in the same term, and clears votedFor. It can then vote again in that term, so the term could have two leaders.',
  why: 'It is tempting to write "follow the leader" as one step: set the term, clear votedFor, become a follower. But clearing votedFor is correct only for a higher term.',
  hints: [
    'A candidate in term 4 has voted for itself, and hears from the leader of term 4. May it still vote for another server in term 4?',
    "votedFor records this server's vote in the current term (Raft Fig. 2, persistent state). A server votes at most once per term (§5.2), even after it hears from the leader.",
    'Use two separate steps. A higher term sets currentTerm and clears votedFor. Any message from the current leader makes you a follower, but that step must not change votedFor.',
  ],
  source: 'Raft §5.2, Fig. 2 (persistent state)',
  step: 1,
  affects: ['onAppendEntries'],
};
