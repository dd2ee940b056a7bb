import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-OLD-TERM',
  title: 'the leader commits an entry from an earlier term by counting replicas',
  symptom:
    'A leader commits an entry from an earlier term as soon as a majority holds it. A server without that entry may still win an election and overwrite it, so a committed entry is lost.',
  why: '"A majority holds the entry" sounds like the whole rule. The failure needs three elections, so simple tests don\'t show it (Raft Fig. 8).',
  hints: [
    'Voters compare the terms of the last entries. Which further entry would a majority have to hold, so that they all reject a candidate that lacks the old entry?',
    'A leader counts replicas only for entries from its current term. Committing such an entry also commits all earlier entries (Raft §5.4.2; Fig. 2, last rule for leaders).',
    "Find the highest index that is on a majority, and compare that entry's term with currentTerm. If they differ, leave commitIndex unchanged.",
  ],
  source: 'Raft §5.4.2, Fig. 8',
  step: 3,
  affects: ['nextCommitIndex'],
};
