import type { Evidence, Mistake, WrongRow } from '#mistake';

/**
 * Whether a failed test case committed an entry of an earlier term. In Fig. 8(c) that is entry 2. Committing entry 3,
 * which only the leader has, is a different mistake.
 */
const commitsOldTerm = ({ tags, value, should }: WrongRow): boolean =>
  tags.includes('figure-8c') ? value === 2 : Number(value) > Number(should);

const oldTermFailures = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ test: 'commits nothing of an earlier term by counting its copies' });

export const mistake: Mistake = {
  id: 'L3-OLD-TERM',
  title: 'an entry of an earlier term is committed by counting its copies',
  symptom:
    'A leader commits an entry of an earlier term as soon as a majority holds it. A later leader without that entry may still win and overwrite it: a committed entry is gone.',
  why: 'A majority holds the entry, and that sounds like the whole rule. It takes three elections to show how such an entry can still be overwritten (Fig. 8).',
  fix: 'Commit an index only if its entry is of the leader’s current term; all entries before it commit with it.',
  hints: [
    'Fig. 8(c): three of five servers hold entry 2 of term 2. Which server could still win an election without it, and why?',
    'Only entries of the leader’s current term are committed by counting copies; once one of them is committed, all before it are too (Raft §5.4.2; Fig. 2, rules for leaders, the last one).',
    'Before you set commitIndex to the index that a majority holds, compare the term of the entry there with currentTerm. If they differ, leave commitIndex unchanged.',
  ],
  source: 'Raft §5.4.2, Fig. 8',
  affects: ['nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'an entry of an earlier term is committed because a majority holds it',
      seen: (evidence) => oldTermFailures(evidence).some(commitsOldTerm),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it commits also what no majority holds',
      seen: (evidence) => !oldTermFailures(evidence).every(commitsOldTerm),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'entries of the current term are not committed either',
      seen: ({ rows }) =>
        rows({ test: 'commits earlier entries along with one of its own term' }).some(
          ({ value, should }) => Number(value) < Number(should),
        ),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader committed up to an entry that is not of its own term',
      seen: ({ commits }) =>
        commits.some(
          ({ term, after, copies, servers }) =>
            term !== undefined && term !== after.currentTerm && 2 * copies > servers,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the entry’s term is not required to be currentTerm',
      find: (code) => {
        const commitRule = code.in('nextCommitIndex');
        const termChecks = commitRule.compares(['termAt'], ['currentTerm']);
        return termChecks.some(({ operator }) => ['===', '!==', '==', '!=', '>=', '<'].includes(operator))
          ? undefined
          : commitRule;
      },
      examples: {
        wrong: [
          'export function nextCommitIndex(view) { return Math.max(view.commitIndex, quorumMatch(view)); }\nfunction quorumMatch(view) { return view.lastDurableSelf; }',
          'export function nextCommitIndex({ termAt, currentTerm, commitIndex, lastDurableSelf: n }) { return termAt(n) <= currentTerm ? n : commitIndex; }',
        ],
        right: [
          'export function nextCommitIndex(view) { const n = view.lastDurableSelf; const { termAt: t } = view; return t(n) === view.currentTerm ? n : view.commitIndex; }',
          'export function nextCommitIndex({ termAt, currentTerm, commitIndex, lastDurableSelf: n }) { const term = termAt(n); if (currentTerm > term) return commitIndex; return n; }',
        ],
      },
    },
  ],
};
