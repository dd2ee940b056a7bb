import type { Evidence, Mistake, WrongRow } from '#mistake';

const consistencyCheckTest = 'rejects entries unless prevLogIndex and prevLogTerm match its log';

const isWronglyAccepted = ({ value, should }: WrongRow): boolean => value === true && should === false;

/** Whether the test case's prevLogIndex is past the end of the follower's log. */
const isBeyondEnd = ({ tags }: WrongRow): boolean => tags.includes('beyond-log-end');

/** Whether the follower accepts a previous entry with the wrong term, but still rejects a missing one. */
function comparesPresenceOnly({ rows }: Evidence): boolean {
  const accepted = rows({ test: consistencyCheckTest }).filter(isWronglyAccepted);
  // Failing only with a re-elected leader is a different mistake: that code compares terms, but caches the result.
  return accepted.some(({ tags }) => !tags.includes('same-leader-again')) && !accepted.some(isBeyondEnd);
}

export const mistake: Mistake = {
  id: 'L2-LENGTH-ONLY',
  title: 'the consistency check tests that the entry at prevLogIndex exists, but not its term',
  symptom:
    "A follower appends the leader's entries after a conflicting entry. Its log then ends like the leader's log, but differs earlier.",
  why: '"Do I have every entry up to prevLogIndex?" sounds like a question about length. While the logs have no conflicts, checking the length gives the right result.',
  fix: 'Compare the term of your entry at prevLogIndex with prevLogTerm; they must be equal.',
  hints: [
    'Both logs have an entry 7. It has term 4 in one log and term 5 in the other. Is it the same entry?',
    'The follower must reject the message unless its entry at prevLogIndex has the term prevLogTerm (Raft Fig. 2, AppendEntries RPC, receiver 2). Index and term together identify an entry and all earlier entries (§5.3, Log Matching Property).',
    'Look up the term of your entry at prevLogIndex, and reject the message unless it equals prevLogTerm. Also reject it if the entry is missing. Index 0 has term 0.',
  ],
  source: 'Raft §5.3, Fig. 2 (receiver 2)',
  step: 1,
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the follower rejects a missing entry at prevLogIndex, but accepts an entry with the wrong term',
      seen: comparesPresenceOnly,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the follower rejects messages although the logs match',
      seen: ({ rows }) =>
        rows().some(
          ({ value, should, kind, field }) =>
            kind === 'result' && field === 'success' && value === false && should === true,
        ),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the follower accepts a heartbeat although its entry at prevLogIndex has another term',
      seen: ({ rows }) =>
        rows({ test: 'runs the consistency check on heartbeats too', withoutTag: 'beyond-log-end' }).some(
          isWronglyAccepted,
        ),
    },
  ],
};
