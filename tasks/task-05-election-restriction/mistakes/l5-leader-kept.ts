import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LEADER-KEPT',
  title: 'leaderId still names the old leader after the term changes',
  symptom:
    'After a change of term a server still names the old leader. It sends clients to a server that is down, or that no longer leads.',
  why: "Votes don't depend on leaderId, so elections work without clearing it. It is easy to reset only the term, the vote and the role.",
  hints: [
    'S3 led term 3 and has crashed. You are in term 4, which has no leader yet. A client asks you for the leader. What do you reply?',
    'A term has at most one leader (Raft §5.2), and leaderId names the leader of the current term, if it is known. When a term has just begun, no leader is known.',
    'Write one function that starts a new term and sets currentTerm, votedFor and leaderId together. Call it wherever the term changes.',
  ],
  fixes: {
    onRequestVote:
      "When you adopt a request's higher term, set leaderId to null too, even if you then reject the candidate. The new term has no known leader yet.",
    onVoteReply:
      "When you adopt a reply's higher term, set leaderId to null too. The new term has no known leader yet.",
    startElection: 'When you increment currentTerm, set leaderId to null too. The new term has no leader yet.',
  },
  source: 'Raft §5.1, §5.2',
  step: 2,
  affects: ['onRequestVote', 'onVoteReply', 'startElection'],
};
