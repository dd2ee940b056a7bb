import type { Evidence, Mistake } from '#mistake';

const oneNoOpTest = 'appends only one no-op per term when more votes arrive';

/**
 * Whether the call blamed for the failure (`cause`) appended a second entry of the same term when it should have left
 * the log unchanged.
 */
function appendsExtraEntry(cause: Evidence['cause']): boolean {
  const { field, shouldChange, value } = cause?.deviations?.[0] ?? {};
  if (field !== 'log' || shouldChange !== false || !Array.isArray(value)) return false;
  const [previous, last] = (value as readonly ({ readonly term?: number } | null)[]).slice(-2);
  return last !== undefined && last?.term === previous?.term;
}

export const mistake: Mistake = {
  id: 'L8-REPEATED',
  title: 'each late vote appends another no-op',
  symptom:
    'The new leader appends an extra no-op for every vote that arrives after it has won, including duplicate votes.',
  why: 'The remaining votes still arrive after a majority has elected the leader. Each one calls onElected again, and looks like a new win unless the code checks.',
  hints: [
    'Five servers, and the third vote wins. What does your code do when the fourth and the fifth arrive?',
    'A leader needs only one no-op per term (Raft §8). Votes may arrive late or twice (§5.5).',
    "Before you append, check whether the log already has an entry from the current term. Or record the term in state.own. It isn't enough to check whether the last entry is a no-op, or whether a no-op is committed.",
  ],
  source: 'Raft §5.2, §8',
  step: 2,
  affects: ['onElected'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the leader appended more than one no-op in a term',
      seen: ({ rows }) => rows({ test: oneNoOpTest, kind: 'several-entries' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a late vote appended another entry',
      seen: ({ cause, broke }) => broke('NO-OP') && appendsExtraEntry(cause),
    },
    {
      kind: 'test',
      weight: -4,
      says: "the appended entry has the wrong term, so a check for an existing no-op can't find it",
      seen: ({ rows }) =>
        rows({ test: "appends and persists one entry with the leader's current term", kind: 'entry-term' }).length > 0,
    },
  ],
};
