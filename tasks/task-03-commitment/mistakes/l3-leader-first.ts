import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-LEADER-FIRST',
  title: 'the leader waits for its own disk write even when a majority of followers holds the entry',
  symptom:
    "A leader with a slow disk delays the whole cluster. Entries that all followers have on disk stay uncommitted until the leader's own write finishes.",
  why: "The leader gets every entry first, so lastDurableSelf looks like a natural upper limit for the search. Or the leader's own copy seems to be required.",
  hints: [
    'S2 and S3 have entry 3 on disk. The leader S1 is still writing it, and crashes. Can a server without entry 3 win the next election?',
    'Any majority of the servers is enough. If a majority of followers has written an entry, the leader may commit it before its own write is done (Raft thesis §10.2.1).',
    "Count lastDurableSelf like the other indices. Don't stop the search there, because the result may be higher.",
  ],
  source: 'Thesis §10.2.1',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
};
