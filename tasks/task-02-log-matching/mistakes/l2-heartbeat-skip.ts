import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-HEARTBEAT-SKIP',
  title: 'the follower accepts heartbeats without the consistency check',
  symptom:
    'A follower with a mismatched log replies to a heartbeat with success. The leader concludes that the logs match up to prevLogIndex. It stops repairing that log, and counts entries that the follower does not have.',
  why: 'An empty heartbeat seems to say only that the leader is alive. An early return for it looks tidy.',
  hints: [
    'What does the leader conclude from a successful reply? Does that depend on whether the message carried entries?',
    "A heartbeat is an AppendEntries without entries, and all of the follower's steps apply to it (Raft §5.2; Fig. 2, AppendEntries RPC, receiver 2).",
    'Run the check at prevLogIndex on every message, and reject the message if the check fails. Do this before any branch on entries.length.',
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 2)',
  step: 1,
  affects: ['onAppendEntries'],
};
