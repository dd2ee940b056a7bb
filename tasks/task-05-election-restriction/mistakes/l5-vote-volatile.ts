import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-VOTE-VOLATILE',
  title: 'a vote is sent or counted before it is on disk',
  symptom:
    'A server votes, crashes and restarts. It then votes for another candidate in the same term, so that term can have two leaders.',
  why: "The code persists before it sets votedFor, or after it replies. Or it writes the new term but not the vote, or forgets that a candidate's vote for itself is a vote too.",
  hints: [
    'The server votes, for itself or for another server, and crashes right after its next message is sent. Is that vote on its disk?',
    "A server must write currentTerm and votedFor to disk before it replies to an RPC (Raft Fig. 2). A candidate's vote for itself must be persisted too (§5.2).",
    'On each path that sets votedFor, check and assign it with no await in between. Then call ctx.persist(). Only then send the reply or the vote requests.',
  ],
  fixes: {
    onRequestVote:
      'Record the vote in votedFor, then call ctx.persist(), and only then reply. Persist a new vote even if the term has not changed, and a new term even if you reject the candidate. Put no await between checking votedFor and setting it.',
    startElection:
      'Set currentTerm and votedFor, then call ctx.persist(), and only then send the vote requests. Your vote for yourself must survive a crash too.',
  },
  source: 'Raft §5.2, Fig. 2 (persistent state)',
  step: 2,
  affects: ['onRequestVote', 'startElection'],
};
