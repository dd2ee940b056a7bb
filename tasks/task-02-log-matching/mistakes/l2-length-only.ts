import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LENGTH-ONLY',
  title: 'the consistency check tests that the entry at prevLogIndex exists, but not its term',
  symptom:
    "A follower appends the leader's entries after a conflicting entry. Its log then ends like the leader's log, but differs earlier.",
  why: '"Do I have every entry up to prevLogIndex?" sounds like a question about length. While the logs have no conflicts, checking the length gives the right result.',
  hints: [
    'Both logs have an entry 7. It has term 4 in one log and term 5 in the other. Is it the same entry?',
    'The follower must reject the message unless its entry at prevLogIndex has the term prevLogTerm (Raft Fig. 2, AppendEntries RPC, receiver 2). Index and term together identify an entry and all earlier entries (§5.3, Log Matching Property).',
    'Look up the term of your entry at prevLogIndex, and reject the message unless it equals prevLogTerm. Also reject it if the entry is missing. Index 0 has term 0.',
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 2)',
  step: 1,
  affects: ['onAppendEntries'],
};
