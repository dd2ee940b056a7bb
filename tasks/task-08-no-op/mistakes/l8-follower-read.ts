import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-FOLLOWER-READ',
  title: "a server that isn't the leader serves reads",
  symptom:
    'A follower serves reads at its own commitIndex. The leader has committed more entries, so those reads are stale.',
  why: 'A follower also has a log, a commitIndex and a state machine. But it learns of each commit only after the leader does.',
  hints: [
    'A follower in term 3 knows that entry 3, of term 3, is committed. How many entries may its leader have committed since?',
    "The read index is the leader's commitIndex (Raft §8, thesis §6.4). A follower's commitIndex may be behind.",
    'In canServeRead, return false unless role is leader.',
  ],
  source: 'Raft §8, thesis §6.4',
  step: 3,
  affects: ['canServeRead'],
};
