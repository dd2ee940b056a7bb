import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-BREAK-EARLY',
  title: 'the search for the next commitIndex stops at the first entry of an earlier term',
  symptom:
    'After a leader change, nothing is committed any more. The search stops at an entry from an earlier term. It never reaches the entries from the current term, although every server holds them.',
  why: "Entries from earlier terms can't be committed by counting replicas. So it seems right to stop the loop at the first such entry, but the loop must skip it instead.",
  hints: [
    'Entries 1 to 5 are of term 2, entry 6 is of term 4, and every server holds all six. You lead term 4, and commitIndex is 0. Where does your search end?',
    'Find an index N > commitIndex that is on a majority and whose entry is from the current term. Committing N also commits all earlier entries, regardless of their terms (Raft §5.4.2; Fig. 2, last rule for leaders).',
    'Search backwards from the end of the log, and take the first index that qualifies. Or search forwards, skip entries from earlier terms, and remember the last index that qualifies.',
  ],
  source: 'Raft §5.4.2, Fig. 8(e)',
  step: 3,
  affects: ['nextCommitIndex'],
};
