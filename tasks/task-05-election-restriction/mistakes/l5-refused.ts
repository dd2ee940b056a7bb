import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REFUSED',
  title: 'one refusal ends the candidacy',
  symptom:
    'A candidate that has the votes of a majority doesn’t lead, because another server refused first. Elections have to be repeated.',
  why: 'A refusal sounds like a lost election, and a candidate that loses becomes a follower. But only a refusal with a later term ends the candidacy.',
  fix: 'Ignore a refusal of your own term, and stay a candidate.',
  hints: [
    'Of five servers one says no to you, and then two say yes. Who leads?',
    'A candidate remains one until it wins, another server establishes itself as leader, or a period of time goes by with no winner (Raft §5.2). A later term ends its candidacy too (§5.1); a refusal doesn’t.',
    'In onVoteReply, become a follower only where reply.term is above currentTerm. Where voteGranted is false and the term is yours, return and change nothing.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  affects: ['onVoteReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a candidate that is refused in its own term becomes a follower',
      seen: ({ rows }) => rows({ tag: 'one-refusal' }).some(({ value }) => value === 'follower'),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'its vote, too, is forgotten then',
      seen: ({ rows }) => rows({ test: 'gives one vote a term' }).length > 0,
    },
  ],
};
