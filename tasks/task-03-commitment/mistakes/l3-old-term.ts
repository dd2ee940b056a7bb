import type { Evidence, Mistake, WrongRow } from '#mistake';

/**
 * Whether a failed test case committed an entry of an earlier term. In Fig. 8(c) that is entry 2. Committing entry 3,
 * which only the leader has, is a different mistake.
 */
const commitsOldTerm = ({ tags, value, should }: WrongRow): boolean =>
  tags.includes('figure-8c') ? value === 2 : Number(value) > Number(should);

const oldTermFailures = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ test: 'does not commit an entry from an earlier term by counting its copies' });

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
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the code commits an entry from an earlier term because a majority holds it',
      seen: (evidence) => oldTermFailures(evidence).some(commitsOldTerm),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the code also commits entries that are not on a majority',
      seen: (evidence) => !oldTermFailures(evidence).every(commitsOldTerm),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the code fails to commit entries from the current term',
      seen: ({ rows }) =>
        // Code that checks the term of the leader's last stored entry, instead of the majority's, also fails that case.
        rows({
          test: 'commits earlier entries together with an entry from the current term',
          withoutTag: 'ahead-of-leader',
        }).some(({ value, should }) => Number(value) < Number(should)),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader advanced commitIndex to an entry from an earlier term',
      seen: ({ commits }) =>
        commits.some(
          ({ term, after, copies, servers }) =>
            term !== undefined && term !== after.currentTerm && 2 * copies > servers,
        ),
    },
  ],
};
