import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the last index on each server's disk in a failed test case, leader first. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];
const descending = (indices: readonly number[]): number[] => [...indices].sort((a, b) => b - a);
const majorityOf = (indices: readonly number[]): number => Math.floor(indices.length / 2) + 1;

/** Leaves out the cases whose indices differ in length, which a second bug that sorts them as text would also fail. */
const failedQuorumRows = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ tag: 'quorum-match' }).filter(
    (row) => new Set(lastIndicesOf(row).map((index) => String(index).length)).size === 1,
  );

/** Returns the highest index stored on one server fewer than a majority, as if the leader were counted twice. */
function quorumIndexOneCopyShort(indices: readonly number[]): number {
  return descending(indices)[majorityOf(indices) - 2] ?? 0;
}

function quorumIndexWithoutLeader([, ...peers]: readonly number[]): number {
  return descending([0, ...peers])[Math.floor((peers.length + 1) / 2)] ?? 0;
}

/**
 * Whether a faulty formula explains every wrong result, and the code fails on all the `mustFail` inputs, as the formula
 * does. Single-server clusters are ignored, because a miscount can give any result there.
 */
function matchesFaultyFormula(
  formula: (indices: readonly number[]) => number,
  mustFail: readonly (readonly number[])[],
  evidence: Evidence,
): boolean {
  const failures = failedQuorumRows(evidence).filter((row) => lastIndicesOf(row).length > 1);
  return (
    mustFail.every((indices) => failures.some((row) => lastIndicesOf(row).join() === indices.join())) &&
    failures.every((row) => row.value === formula(lastIndicesOf(row)))
  );
}

export const mistake: Mistake = {
  id: 'L3-SELF',
  title: 'the replica count is off by one, as if the leader were counted twice or not at all',
  symptom:
    'If the leader counts twice, an entry commits with too few copies, and the next leader may not have it. If the leader is not counted, each commit needs an extra copy, and a single server never commits.',
  why: 'You can start the count at 1 for the leader, or put the leader into the list. It is easy to do both, or neither.',
  fix: 'Count the leader in one place only: either it is in the list of voters, or you add it once.',
  hints: [
    'What should quorumMatch return in a single-server cluster? What should it return in a cluster of five, when only the leader and one follower hold an entry?',
    'The leader is one of the servers, and its copy counts once (Raft §5.3; thesis §10.2.1). A majority of n servers is floor(n / 2) + 1, and n includes the leader.',
    'Build one list with an index for every voter: lastDurableSelf for the leader, and matchIndex for the others. Count copies only in that list, starting at 0, and require floor(n / 2) + 1.',
  ],
  source: 'Raft §5.3, thesis §10.2.1',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'quorumMatch accepts one copy fewer than a majority',
      seen: (evidence) =>
        matchesFaultyFormula(
          quorumIndexOneCopyShort,
          [
            [5, 5, 0, 0, 0],
            [8, 5, 8, 2, 7],
            [4, 4, 0, 0],
          ],
          evidence,
        ),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'quorumMatch behaves as if the leader had no entries',
      seen: (evidence) =>
        matchesFaultyFormula(
          quorumIndexWithoutLeader,
          [
            [5, 5, 5, 0, 0],
            [8, 5, 8, 2, 7],
            [4, 4, 3, 0],
          ],
          evidence,
        ),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the result fits a count that is off by one',
      seen: ({ rows }) =>
        rows({ tag: 'quorum-match' }).some((row) =>
          [quorumIndexOneCopyShort, quorumIndexWithoutLeader].some(
            (formula) => row.value === formula(lastIndicesOf(row)),
          ),
        ),
    },
  ],
};
