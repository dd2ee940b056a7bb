import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REFUSED',
  title: 'a candidate steps down after a single rejection',
  symptom:
    'A majority votes for a candidate, but it does not become leader, because one rejection arrived first. The cluster needs extra elections.',
  why: 'A rejection looks like a lost election. But a candidate should step down only if the rejection has a higher term.',
  hints: [
    'In a cluster of five, one server rejects you, and then two servers vote for you. Who should be the leader?',
    'An election ends when the candidate wins, hears from another leader, times out (Raft §5.2), or sees a higher term (§5.1). A rejection in the same term does not end it.',
    'In onVoteReply, become a follower only if reply.term is above currentTerm. If voteGranted is false and the term is not higher, change nothing.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  step: 4,
  affects: ['onVoteReply'],
};
