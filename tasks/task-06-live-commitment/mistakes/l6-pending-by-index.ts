import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-PENDING-BY-INDEX',
  title: "a waiting client gets an entry's result without a check that the entry has the client's term",
  symptom:
    "A leader steps down while clients are waiting. The next leader puts a different entry at the same index. When that entry is applied, the client gets the result of another client's command.",
  why: 'While a server is the leader, each index in its log identifies one entry. It is easy to forget that a later leader can overwrite that entry.',
  hints: [
    "A client waits for an index, and an entry with that index is applied. What could tell your code whether this is still the client's own entry?",
    'Two entries with the same index and term store the same command (Raft §5.3, Log Matching). The index alone is not enough, because a new leader may overwrite an entry that is not committed (Raft §5.3, Fig. 7).',
    'Compare the waiting client\'s index and term with the applied index and entry.term. Send the result only if both match. If only the index matches, the client\'s entry was overwritten: you may reply "unknown", but never with this result.',
  ],
  source: 'Raft §5.3, §8',
  step: 5,
  affects: ['onApplied', 'onSteppedDown'],
};
