import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-COMMIT-LASTLOG',
  title: 'the follower commits entries that the message has not verified',
  symptom:
    "A follower's last entries conflict with the leader's log. When it receives a higher leaderCommit, it commits those conflicting entries. Two servers then apply different commands at the same index.",
  why: 'The paper limits commitIndex to the "last new entry". That is easy to read as "the last entry in my log". For an up-to-date follower, the two are the same.',
  hints: [
    "A heartbeat arrives with prevLogIndex 1 and leaderCommit 3, and your log has three entries. Which of them do you know to be the same as the leader's?",
    "A follower may raise commitIndex only up to the last entry that this message has verified (Raft Fig. 2, AppendEntries RPC, receiver 5). Later entries may conflict with the leader's log (§5.3).",
    'Take the smaller of leaderCommit and prevLogIndex + entries.length, and raise commitIndex to it if it is higher. The paper\'s "last new entry" is the message\'s last entry, not the end of your log.',
  ],
  source: 'Raft Fig. 2 (receiver 5)',
  step: 4,
  affects: ['onAppendEntries'],
};
