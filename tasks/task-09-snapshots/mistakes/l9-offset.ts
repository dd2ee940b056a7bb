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
  fix:
    'Convert a log index to a position in state.log in one helper, using lastDiscardedIndex. Take the term of ' +
    'the last discarded entry from the snapshot. In trim, remove the discarded entries from the message.',
  hints: [
    'Entries 1 to 10 are discarded. Which entry is state.log[0]? What does your code do with index 10, and with index 9?',
    'The snapshot stores its last index and term, because the next AppendEntries needs them for the ' +
      'consistency check (Raft §7). Compaction does not change the meaning of prevLogIndex and prevLogTerm ' +
      '(§5.3).',
    'Entry i is at position i - lastDiscardedIndex - 1. Handle a lower index before you compute that, because slice counts a negative position from the end. Of the discarded entries, only the term of the snapshot’s last one is known. Whenever you move an index, move the term and the entries that belong to it too.',
  ],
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
