import type { Evidence, Mistake } from '#mistake';

const ACCESSORS_TEST = 'finds every entry by its index, whatever was cut off';
const TRIM_TEST = 'sees of AppendEntries what its log can be compared with';
const SEND_TEST = 'sends its snapshot to whom the log no longer reaches';
const COMPACT_TEST = 'cuts off what a snapshot includes, and nothing else';

/**
 * Whether the log accessors fail only on compacted logs. The test case in which the solution compacts the log itself is
 * ignored, because it can fail merely over the last discarded entry's term.
 */
function failsOnlyAfterCompaction({ rows }: Evidence): boolean {
  return (
    rows({ test: ACCESSORS_TEST, withoutTag: 'own-compaction' }).length > 0 &&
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
  title: 'an index of the log is used as a position in state.log, though the log was cut',
  symptom:
    'Until the first snapshot all is well. After it, the server compares wrong terms, repeats or skips entries, and refuses an AppendEntries that begins right after the snapshot.',
  why: 'log[i - 1] has been entry i for eight tasks. And the last discarded entry is easily forgotten: others still ask for its term, and only the snapshot has it.',
  fix: 'Convert an index into a position in state.log in one place only, with the help of lastDiscardedIndex. Take the term of the last discarded entry from the snapshot. And let onAppendEntries see only what lies after the cut.',
  hints: [
    'Entries 1 to 10 are cut off. Which entry is state.log[0], which is state.log[10], and who still asks for the term of entry 10?',
    'The snapshot keeps the last included index and term for the consistency check of the first AppendEntries after it (Raft §7). prevLogIndex and prevLogTerm go on as if nothing had been cut (§5.3).',
    'Entry i is at position i - lastDiscardedIndex - 1. For i = lastDiscardedIndex, return the snapshot’s term if the snapshot ends there. A leader can use AppendEntries only if it knows the term of nextIndex - 1. In trim, move the message’s prevLogIndex forward to the cut, set prevLogTerm to that entry’s term, and drop as many entries from the front.',
  ],
  source: 'Raft §7, Fig. 12',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'entries are found as long as nothing is cut off, and not afterwards',
      seen: failsOnlyAfterCompaction,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'an AppendEntries that overlaps the cut is not shortened to what comes after it',
      seen: ({ rows }) =>
        rows({ test: TRIM_TEST, kind: 'wrong-trim' }).some(
          ({ details: { prevLogIndex } }) => Number(prevLogIndex) >= 0,
        ),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'the second cut, of a log that was cut before, removes the wrong entries',
      seen: failsOnSecondCompaction,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'right at the cut, the leader chooses wrongly between snapshot and AppendEntries',
      seen: isOffByOne,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the log goes wrong even where nothing was cut off',
      seen: ({ rows }) => rows({ test: ACCESSORS_TEST, tag: 'uncompacted' }).length > 0,
    },
  ],
};
