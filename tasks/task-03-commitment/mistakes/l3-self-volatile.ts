import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SELF-VOLATILE',
  title: 'the leader counts its own copy of an entry before that copy is on disk',
  symptom:
    'The leader commits an entry, crashes before its own write is done, and comes back without it. Its vote can then elect a server that never had the entry.',
  why: "The entry is in the leader's log, so the leader seems to hold it. But a copy counts only if it survives a crash.",
  hints: [
    'In a cluster of three, one follower has the entry on disk, and the leader has it only in memory. Then the leader crashes and restarts. How many copies are left?',
    'A leader may send an entry before writing it, but counts its own copy only after the write finishes (Raft thesis §10.2.1). It may commit earlier only if the followers form a majority without it.',
    "Use lastDurableSelf as the leader's index in the count. Don't derive that index from the log.",
  ],
  source: 'Thesis §10.2.1',
  step: 1,
  affects: ['nextCommitIndex', 'quorumMatch'],
};
