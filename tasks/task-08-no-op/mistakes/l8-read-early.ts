import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-EARLY',
  title: 'a leader serves reads before it has committed an entry of its own term',
  symptom:
    "A client's write succeeds, and then the leader crashes. The next leader serves a read immediately, and returns the value from before the write.",
  why: "The new leader has every committed entry in its log, so it seems ready. But it doesn't know which entries are committed: it still has the commitIndex that it had as a follower.",
  hints: [
    'A new leader appends its no-op after all the entries that it inherited. When does it know that all of those are committed? How can canServeRead tell that this moment has come?',
    "A new leader's commitIndex may be behind, although its log has every committed entry (Leader Completeness). Committing an entry from its own term brings commitIndex up to date (Raft §8, thesis §6.4).",
    'In canServeRead, check that this server is the leader and that the entry at commitIndex has currentTerm. An uncommitted entry from this term is not enough.',
  ],
  source: 'Raft §8, thesis §6.4',
  step: 4,
  affects: ['canServeRead', 'onElected'],
};
