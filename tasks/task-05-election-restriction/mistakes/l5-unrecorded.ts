import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-UNRECORDED',
  title: 'the server grants a vote, but does not record it in votedFor',
  symptom:
    'A server grants its vote, and votedFor stays null. It then votes for a second candidate in the same term, so that term can have two leaders.',
  why: 'The reply already tells the candidate about the vote. Figure 2 says “grant vote”, and does not spell out that this includes setting votedFor.',
  hints: [
    'You grant S1 your vote in term 5. Then S3 asks for a vote in term 5. How does your code know that it has already voted?',
    'A server votes for at most one candidate in a term. votedFor records that candidate (Raft §5.2, Fig. 2).',
    'Set votedFor to message.candidateId when you grant the vote. Do so after you adopt a higher term, which clears votedFor.',
  ],
  source: 'Raft §5.2, Fig. 2 (votedFor)',
  step: 1,
  affects: ['onRequestVote'],
};
