import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-VOTE-FORGOTTEN',
  title: 'a server forgets its vote before the term ends',
  symptom:
    'A server votes, perhaps for itself. After it wins, loses or gets a rejection, it votes again in the same term. That term can then have two leaders.',
  why: 'Stepping down looks like a fresh start, so the code clears votedFor when the role changes. Or the check for a higher term uses >= instead of >.',
  hints: [
    'Where does your code set votedFor to null, or ignore votedFor? Does the term rise in each of those places?',
    "A server votes for at most one candidate per term (Raft §5.2), and votedFor records that vote (Fig. 2). The vote lasts for the whole term, even if the server's role changes.",
    'Clear votedFor only when currentTerm rises. Leave it unchanged when a candidate loses or wins, when a reply grants no vote, and when a second request of the same term arrives.',
  ],
  fixes: {
    onRequestVote:
      'Clear votedFor only if message.term is higher than currentTerm. In the same term, grant the vote only if votedFor is null or already this candidate. Your vote for yourself counts too, whatever your role is now.',
    onVoteReply:
      'Clear votedFor only if reply.term is higher than currentTerm. Leave it unchanged after a rejection, when you win, and when you are no longer a candidate.',
    startElection:
      "Set votedFor to ctx.id when you start the new term, and keep that vote for the whole term. Don't clear it when you win.",
  },
  source: 'Raft §5.2, Fig. 2 (persistent state, RequestVote RPC)',
  step: 1,
  affects: ['onRequestVote', 'onVoteReply', 'startElection'],
};
