import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-STALE-TAIL',
  title: 'the follower keeps a conflicting entry, or the entries after it',
  symptom:
    "After a conflict, the old leader's entries stay in the log, either after the new entries or instead of them. Terms may then decrease along the log, and two logs may share an entry but differ before it.",
  why: 'Overwriting each entry at its index looks complete, but the old log may be longer than the message. Or the code appends only missing entries, and assumes that existing entries are correct.',
  hints: [
    "The message's entry 4 differs from yours, and your log goes on to entry 11. Who sent you your entries 5 to 11?",
    "Two logs that share an entry must be equal up to that entry (Log Matching, Raft Fig. 3). So an entry that differs from the leader's can't stay, and neither can any entry after it (§5.3).",
    "The message's entries must replace any of yours that conflict with them. Where you replace an entry, delete all later entries too, and then append. Overwriting entries one by one, or appending only past the end of your log, leaves wrong entries in place.",
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 3, 4)',
  step: 2,
  affects: ['onAppendEntries'],
};
