import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-VOTE-NOT-SAVED',
  title: 'a vote, or its term, is not on disk when it is sent',
  symptom: 'A server restarts and votes again in the same term, so two candidates win.',
  why: 'Without a crash, the vote in memory is enough.',
  hints: [
    'A server votes, crashes at once and restarts. What does its disk say about that vote?',
    'currentTerm and votedFor are updated on stable storage before a server responds (Raft Fig. 2, persistent state).',
    'List both fields in durableFields. Call ctx.persist() after every vote, also for yourself, and before the message that depends on it.',
  ],
  fixes: {
    durableFields:
      'List the fields that hold the current term and the vote in durableFields. ctx.persist() writes only the fields in that list.',
    step: 'Call ctx.persist() after every change to the term or the vote, also when you vote for yourself. Do so before you send the message that depends on it.',
  },
  source: 'Raft §5.2, Fig. 2',
  step: 3,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a term had two leaders after a restart, although votes work without crashes',
      seen: ({ broke, failedScenario, passed }) =>
        ['restart-after-vote', 'crash-after-vote'].some(failedScenario) &&
        broke('ES') &&
        passed('needs one vote each from a majority, in the current term'),
    },
  ],
};
