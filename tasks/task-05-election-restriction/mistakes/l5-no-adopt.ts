import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-ADOPT',
  title: 'a higher term is not adopted when the vote is rejected',
  symptom:
    'A server with a more up-to-date log rejects a candidate but stays in its old term. Other servers then reject its own requests as stale, so elections take longer.',
  why: "The code checks the log first and returns early, before it looks at the term. Or it ignores a reply that grants no vote, including that reply's term.",
  hints: [
    'A message from term 9 arrives while you are in term 4. Is there a path through your code, such as a rejection or an early return, that leaves you in term 4?',
    'A server that sees a higher term in any request or reply adopts that term, whatever its role (Raft Fig. 2, rules for all servers; §5.1). This also applies to requests that it rejects.',
    'Compare the terms first, in every handler that gets one, and in every role. Adopt a higher term before any other check can return: update currentTerm and clear votedFor.',
  ],
  fixes: {
    onRequestVote:
      'Compare the terms first, in every role. If message.term is higher, adopt it and clear votedFor, before you look at the logs. Reply with the new term, even if you reject the candidate.',
    onVoteReply:
      'Compare reply.term with currentTerm first, before you check the role or the vote. If it is higher, become a follower in that term, clear votedFor and leaderId, and persist. Do this even if you are no longer a candidate.',
  },
  source: 'Raft §5.1, Fig. 2 (rules for all servers)',
  step: 1,
  affects: ['onRequestVote', 'onVoteReply'],
};
