import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LATE-VOTE',
  title: 'a vote from an earlier term is counted',
  symptom: 'A candidate leads a term in which nobody else has voted for it.',
  why: 'The server is a candidate again when the vote arrives, so a check of the role passes.',
  hints: [
    'Your election times out, and you start another. Now a vote for the first arrives. What does it count for?',
    'A candidate needs votes from a majority for the same term (Raft §5.2).',
    'Compare the term of the request with your current term before you count the vote. After an await, do that again.',
  ],
  source: 'Raft §5.2',
  step: 1,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a candidate won with votes that had been delayed since its previous election',
      seen: ({ broke, failedScenario }) => failedScenario('late-votes') && broke('ELECTED'),
    },
  ],
};
