import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-OFFSET',
  title: 'log indices are converted to the wrong positions in state.log',
  symptom:
    'Everything works until the first snapshot. Then the server compares the wrong terms, repeats or skips ' +
    'entries, or rejects an AppendEntries that starts right after the snapshot.',
  why:
    'In tasks 1 to 8, entry i was always log[i - 1]. The last discarded entry is also easy to forget: other code ' +
    'still needs its term, which only the snapshot stores.',
  hints: [
    'Entries 1 to 10 are discarded. Which entry is state.log[0]? What does your code do with the indices 9, 10 and 11?',
    'Compaction removes a prefix of the log, but the remaining entries keep their indices. The snapshot stores the index and term of its last entry, because the consistency check needs them (Raft §7).',
    'Entry i is at position i - lastDiscardedIndex - 1 of state.log, and the last index is lastDiscardedIndex plus the length of state.log. Use this in lastIndex, termAt, entriesFrom and truncateFrom alike.',
  ],
  fixes: {
    'log.lastIndex':
      'The last index is lastDiscardedIndex plus the length of state.log. That holds for an empty array too.',
    'log.termAt':
      "Entry i is at position i - lastDiscardedIndex - 1 of state.log. For the snapshot's last entry, return lastIncludedTerm. Before the first compaction, index 0 has term 0. For any other entry that is not in state.log, return undefined.",
    'log.entriesFrom':
      'Entry i is at position i - lastDiscardedIndex - 1 of state.log, so return the array from there on. If the index is at most lastDiscardedIndex, return no entries. Check that first, because slice counts a negative position from the end.',
    'log.truncateFrom':
      'Entry i is at position i - lastDiscardedIndex - 1 of state.log. Keep only the part of the array before that position.',
  },
  source: 'Raft §7, Fig. 12',
  step: 1,
};
