import type { Mistake, WrongRow } from '#mistake';

/**
 * Whether, in a failed test case, prevLogIndex and prevLogTerm don't identify the entry before the ones sent. An index
 * past the log's end counts only for an empty log, since a wrong nextIndex could cause it otherwise.
 */
function hasWrongPreviousEntry({ tags, kind, details: { prevLogIndex } }: WrongRow): boolean {
  if (kind === 'wrong-prev-term') return true;
  return tags.includes('empty-log') && kind === 'prev-index-outside-log' && Number(prevLogIndex) > 0;
}

export const mistake: Mistake = {
  id: 'L1-WRONG-PREV',
  title: 'prevLogIndex and prevLogTerm describe the wrong entry',
  symptom:
    "Healthy followers reject the leader's messages, so replication never starts. A message's prevLogIndex or prevLogTerm does not fit its entries.",
  why: 'It is easy to read "previous" as the leader\'s last entry, or as the first entry in the message.',
  hints: [
    'Find the entries of one of your messages in the log. Which entry comes right before the first of them, and what is its term?',
    'prevLogIndex and prevLogTerm describe the entry just before the first entry in the message. The follower rejects the message unless its log has that entry (Raft §5.3; Fig. 2, AppendEntries RPC, arguments).',
    "Set prevLogIndex to this peer's nextIndex − 1, and prevLogTerm to the term of that entry (0 at index 0). Send entries from nextIndex on.",
  ],
  source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, arguments)',
  step: 2,
  affects: ['makeAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'prevLogIndex and prevLogTerm do not describe the entry just before the sent entries',
      // A wrong batch limit also sends the wrong entries, but only in the one test case with a long backlog.
      seen: ({ rows }) => rows({}).some(hasWrongPreviousEntry) || rows({ kind: 'wrong-entries' }).length > 1,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'replies do not update matchIndex correctly either',
      seen: ({ rows }) => rows({ kind: ['match-index', 'match-index-changed'] }).length > 0,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader sent entries with a prevLogIndex or prevLogTerm that does not match its own log',
      seen: ({ sent }) => sent.some(({ fitsLog }) => !fitsLog),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'a message has the wrong prevLogIndex or prevLogTerm',
      seen: ({ rows }) =>
        rows({ kind: ['prev-index', 'prev-index-outside-log', 'wrong-prev-term', 'wrong-entries'] }).length > 0,
    },
  ],
};
