import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SELF',
  title: 'one copy fewer than a majority is enough, as if the leader were counted twice or the majority lacked its + 1',
  symptom: 'An entry commits with too few copies, and the next leader may not have it.',
  why: 'You can start the count at 1 for the leader, or put the leader into the list. It is easy to do both, or to forget the + 1 of a majority.',
  hints: [
    'What should quorumMatch return in a single-server cluster? What should it return in a cluster of five, when only the leader and one follower hold an entry?',
    'The leader is one of the servers, and its copy counts once (Raft §5.3; thesis §10.2.1). A majority of n servers is floor(n / 2) + 1, and n includes the leader.',
    'Build one list with an index for every voter: lastDurableSelf for the leader, and matchIndex for the others. Count copies only in that list, starting at 0, and require floor(n / 2) + 1.',
  ],
  source: 'Raft §5.3, thesis §10.2.1',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
};
