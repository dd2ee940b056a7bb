import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-FOLLOWER-READ',
  title: 'a server that isn’t the leader serves reads',
  symptom:
    'A follower learns that an entry from this term is committed, and starts serving reads. The leader has committed more entries since then, so those reads are stale.',
  why: 'Comparing the terms looks like the whole rule. But a follower also passes that check, as soon as it learns of a commit in this term.',
  fix: 'Also check that this server is the leader.',
  hints: [
    'A follower in term 3 knows that entry 3, of term 3, is committed. How many entries may its leader have committed since?',
    'The read index is the leader’s commitIndex, once an entry from the leader’s term is committed (Raft §8, thesis §6.4). A follower’s commitIndex may be behind.',
    'In canServeRead, return false unless role is leader. Only then look at the entry at commitIndex.',
  ],
  source: 'Raft §8, thesis §6.4',
  affects: ['canServeRead'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'canServeRead returns true on a follower or a candidate',
      seen: ({ rows }) =>
        rows({ test: 'serves no read before it has committed an entry of its own term', tag: 'not-leader' }).some(
          ({ value }) => value === true,
        ),
    },
  ],
};
