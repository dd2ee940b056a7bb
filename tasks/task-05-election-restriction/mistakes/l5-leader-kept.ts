import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LEADER-KEPT',
  title: 'in a new term, leaderId still names the leader of an earlier one',
  symptom:
    'After a change of term a server still names the old leader. It sends clients to a server that is down, or that no longer leads.',
  why: 'No vote depends on leaderId, so elections work without it. When a term begins, one thinks of the term, the vote and the role.',
  fix: 'Set leaderId to null wherever a new term begins: on a request, on a reply, and in your own candidacy.',
  hints: [
    'S3 led term 3 and has crashed. You are in term 4, which nobody has won yet, and a client asks you for the leader. What do you answer?',
    'A term has at most one leader (Raft §5.2), and leaderId names the leader of the current term, if it is known. When a term has just begun, no leader is known.',
    'Let one function begin a term: it sets currentTerm, votedFor and leaderId together. Call it for requests, for replies and in startElection.',
  ],
  source: 'Raft §5.1, §5.2',
  affects: ['onRequestVote', 'onVoteReply', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'in a new term a server still names the last term’s leader',
      seen: ({ rows }) => rows({ kind: 'stale-leader' }).length > 0,
    },
  ],
};
