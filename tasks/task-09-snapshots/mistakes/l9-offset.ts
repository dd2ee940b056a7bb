import type { Evidence, Mistake } from '#mistake';

const ACCESSORS_TEST = 'finds log entries by index before and after compaction';
const TRIM_TEST = 'skips the part of an AppendEntries that the snapshot already covers';
const SEND_TEST = 'sends the snapshot when a follower needs a discarded entry';
const COMPACT_TEST = 'replaces applied entries with a snapshot, and loses none in a crash';

/** Whether the log accessors fail only on compacted logs. */
function failsOnlyAfterCompaction({ rows }: Evidence): boolean {
  return (
    rows({ test: ACCESSORS_TEST }).length > 0 &&
    rows({ test: ACCESSORS_TEST, tag: ['uncompacted', 'empty-log'] }).length === 0
  );
}

/** Whether compaction fails only on a log that has been compacted before. */
function failsOnSecondCompaction({ rows }: Evidence): boolean {
  const failed = rows({ test: COMPACT_TEST });
  return (
    failed.length > 0 && failed.every(({ tags, kind }) => tags.includes('second-snapshot') && kind !== 'not-compacted')
  );
}

/** Whether the leader chooses wrongly between a snapshot and AppendEntries only at the compaction boundary. */
function isOffByOne({ rows }: Evidence): boolean {
  return (
    rows({ test: SEND_TEST, tag: 'far-from-cut' }).length === 0 &&
    rows({ test: SEND_TEST, tag: 'next-to-cut' }).length > 0
  );
}

export const mistake: Mistake = {
  id: 'L9-OFFSET',
  title: 'an index calculation or comparison goes wrong once the log is compacted',
  symptom:
    'Everything works until the first snapshot. Then the server compares the wrong terms, repeats or skips ' +
    'entries, or rejects an AppendEntries that starts right after the snapshot.',
  why:
    'In tasks 1 to 8, entry i was always log[i - 1]. The last discarded entry is also easy to forget: other code ' +
    'still needs its term, which only the snapshot stores.',
  fix: 'Entries keep their indices after compaction. Use lastDiscardedIndex to tell which are discarded, and to find the others in state.log.',
  hints: [
    'Entries 1 to 10 are discarded. Which entry is state.log[0]? What does your code do with the indices 9, 10 and 11?',
    'Compaction removes a prefix of the log, but the remaining entries keep their indices. The snapshot stores the index and term of its last entry, because the consistency check needs them (Raft §7).',
    "Entry i is at position i - lastDiscardedIndex - 1. Handle a lower index before you compute that, because slice counts a negative position from the end. Of the discarded entries, only the term of the snapshot's last one is known.",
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
    compact:
      'Keep exactly the entries after the new lastDiscardedIndex. A log index is not a position in state.log, so get them with log.entriesFrom. Do that first, while lastDiscardedIndex still has its old value.',
    trim: "Return the message unchanged only if prevLogIndex is at least lastDiscardedIndex. Otherwise return a copy without its first lastDiscardedIndex - prevLogIndex entries. The copy's prevLogIndex is lastDiscardedIndex, and its prevLogTerm is the term at that index.",
    makeInstallSnapshot:
      "Return the snapshot if the follower's nextIndex is at most lastDiscardedIndex, because that entry is discarded. Otherwise return undefined. If you keep entries that the snapshot covers, also send it whenever you don't know the term at nextIndex - 1.",
  },
  source: 'Raft §7, Fig. 12',
  step: 1,
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the log functions work before compaction, but fail after it',
      seen: failsOnlyAfterCompaction,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'trim returns the wrong message for an AppendEntries that overlaps the snapshot',
      seen: ({ rows }) =>
        rows({ test: TRIM_TEST, kind: 'wrong-trim' }).some(
          ({ details: { prevLogIndex } }) => Number(prevLogIndex) >= 0,
        ),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the second compaction removes the wrong entries',
      seen: failsOnSecondCompaction,
    },
    {
      kind: 'test',
      weight: 3,
      says:
        'the leader chooses wrongly between InstallSnapshot and AppendEntries when nextIndex is near ' +
        'lastDiscardedIndex',
      seen: isOffByOne,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'compaction changes the index at which the log ends',
      seen: ({ rows, cause }) => cause?.function === 'compact' && rows({ kind: 'log-end' }).length > 0,
    },
  ],
};
