import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-COUNT-REPLIES',
  title: 'the candidate counts a vote that was granted in an earlier election',
  symptom:
    'A candidate becomes leader without a majority, because a late vote from an earlier term counts in the current one.',
  why: 'The code checks only that the server is still a candidate. That works as long as no vote is delayed until the next election.',
  hints: [
    'Which votes are in your count when the candidate wins? Was each one granted in this term?',
    'A candidate needs votes from a majority of all servers, all in the same term (Raft §5.2). A server that voted for you in an earlier term may have voted for a rival in this one.',
    'In onVoteReply, count a vote only if request.term equals currentTerm. Being a candidate is not enough: you may have started another election since.',
  ],
  source: 'Raft §5.2',
  step: 4,
  affects: ['onVoteReply', 'startElection'],
};
