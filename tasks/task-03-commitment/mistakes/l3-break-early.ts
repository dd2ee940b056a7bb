import type { Evidence, Mistake } from '#mistake';

const indirectCommitTest = 'commits earlier entries along with one of its own term';

/**
 * Whether commitIndex stays unchanged in both test cases where entries of earlier terms precede a committable entry of
 * the current term.
 */
function stopsAtEarlierTerm({ rows }: Evidence): boolean {
  const staysAt = (tag: string, commitIndex: number): boolean =>
    rows({ test: indirectCommitTest, tag }).some(({ value }) => value === commitIndex);
  return staysAt('figure-8e', 1) && staysAt('two-earlier-terms', 0);
}

export const mistake: Mistake = {
  id: 'L3-BREAK-EARLY',
  title: 'the search for the next commitIndex stops at the first entry of an earlier term',
  symptom:
    'After a change of leader nothing commits any more. The search stops at an entry of an earlier term and never reaches the current term’s entries after it, though every server holds them.',
  why: 'Entries of earlier terms may not be committed by counting, so a loop that counts up from commitIndex stops at the first of them instead of skipping it.',
  fix: 'Look for the highest index that qualifies, and skip entries of earlier terms instead of stopping at them.',
  hints: [
    'Entries 1 to 5 are of term 2, entry 6 is of term 4, and every server holds all six. You lead term 4, and commitIndex is 0. Where does your search end?',
    'Find an N above commitIndex that a majority holds and whose entry is of the current term. All entries before N commit with it, whatever their terms (Raft §5.4.2; Fig. 2, rules for leaders, the last one).',
    'Search from the end of the log down, and take the first index that qualifies. Or count up, remember the last index that qualifies, and skip entries of earlier terms.',
  ],
  source: 'Raft §5.4.2, Fig. 8(e)',
  affects: ['nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'commitIndex stays below entries of earlier terms, though one of the current term above them is on a majority',
      seen: stopsAtEarlierTerm,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it stays also where all entries are of the current term',
      seen: ({ rows }) =>
        rows({ tag: 'current-term-only' }).some(({ value, should }) => Number(value) < Number(should)),
    },
    {
      kind: 'code',
      weight: 2,
      says: 'a loop that counts up ends at an entry of another term',
      find: (code) =>
        code
          .in('nextCommitIndex')
          .loops.find(
            ({ counts, ends }) =>
              counts === 'up' && ends.some((end) => end.compares(['termAt'], ['currentTerm']).length > 0),
          ),
      examples: {
        wrong: [
          `export function nextCommitIndex(view) {
            let n = view.commitIndex;
            while (view.termAt(n + 1) === view.currentTerm) n++;
            return n;
          }`,
          `export function nextCommitIndex({ commitIndex, termAt, currentTerm, lastDurableSelf }) {
            let committed = commitIndex;
            for (let i = commitIndex + 1; i <= lastDurableSelf; i += 1) { const t = termAt(i); if (t !== currentTerm) break; committed = i; }
            return committed;
          }`,
        ],
        right: [
          `export function nextCommitIndex({ commitIndex, termAt, currentTerm, lastDurableSelf }) {
            let committed = commitIndex;
            for (let i = commitIndex + 1; i <= lastDurableSelf; i++) { if (termAt(i) === currentTerm) committed = i; }
            return committed;
          }`,
          `export function nextCommitIndex({ commitIndex, termAt, currentTerm, lastDurableSelf }) {
            for (let i = lastDurableSelf; i > commitIndex; i--) { if (termAt(i) === currentTerm) return i; }
            return commitIndex;
          }`,
        ],
      },
    },
  ],
};
