import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TRUNC-STALE',
  title: "the follower deletes entries that don't conflict with the message",
  symptom:
    'A delayed message, shorter than one that came before it, makes the follower delete entries that it has already confirmed. The leader has counted them, and may have committed them.',
  why: 'Truncating the log after prevLogIndex and then appending is simple, and it works as long as messages arrive in order.',
  hints: [
    'A message with only entry 2 arrives after a message with entries 2 and 3. Does anything in it say that entry 3 is wrong?',
    'The follower truncates its log only on a conflict: the same index with a different term. Otherwise it keeps its entries (Raft Fig. 2, AppendEntries RPC, receiver 3; §5.3).',
    "Compare the message's entries with yours, index by index. While the terms are equal, change nothing. At the first difference, delete your log from there on and append the rest of the message. If nothing differs, append only what is missing.",
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 3)',
  step: 3,
  affects: ['onAppendEntries'],
};
