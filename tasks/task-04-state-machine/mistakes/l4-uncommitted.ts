import type { Evidence, Mistake, WrongRow } from '#mistake';

const applyCommittedTest = 'applies only committed entries, in log order';

/** Whether a failed test case advanced lastApplied beyond commitIndex. */
function isLastAppliedTooHigh({ kind, field, value, should }: WrongRow): boolean {
  return kind === 'state' && field === 'lastApplied' && Number(value) > Number(should);
}

/** Whether a failed test case reported an entry beyond commitIndex as applied. */
function reportsUncommittedEntry({ kind, details: { actual = [], expected = [] } }: WrongRow): boolean {
  const highest = (indices: unknown): number => Math.max(0, ...(indices as readonly number[]));
  return kind === 'applied-indices' && highest(actual) > highest(expected);
}

const appliesUncommitted = ({ rows }: Evidence): boolean =>
  rows({ test: applyCommittedTest }).some((row) => isLastAppliedTooHigh(row) || reportsUncommittedEntry(row));

export const mistake: Mistake = {
  id: 'L4-UNCOMMITTED',
  title: 'the server applies entries that are not committed yet',
  symptom:
    'A server applies an entry as soon as it is in its log. Then another leader replaces that entry, and the state machine keeps the effect of a command that is no longer in any log.',
  why: 'The last log index and commitIndex are almost always equal, so it is easy to use the wrong one.',
  hints: [
    "The state machine can't undo a command. Up to which index is the log certain never to change, and where does your code stop applying?",
    'A server applies the next entry only while lastApplied < commitIndex (Raft Fig. 2, rules for all servers; §5.3). The length of the log does not matter.',
    'End the loop at commitIndex, on leaders and on followers. When lastApplied equals commitIndex, nothing is left to apply.',
  ],
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  step: 4,
  affects: ['applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the code applied entries beyond commitIndex',
      seen: appliesUncommitted,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server applied an entry beyond its commitIndex',
      seen: ({ applies }) => applies.some(({ isCommitted }) => !isCommitted),
    },
  ],
};
