import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the last log index stored on each server in a failed test case. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];

/** Leaves out the cases whose indices differ in length, which a second bug that sorts them as text would also fail. */
const failedQuorumRows = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ tag: 'quorum-match' }).filter(
    (row) => new Set(lastIndicesOf(row).map((index) => String(index).length)).size === 1,
  );

/** Whether every wrong result of `quorumMatch` is the highest index stored on half of an even-sized cluster. */
function treatsHalfAsMajority(evidence: Evidence): boolean {
  const failures = failedQuorumRows(evidence);
  return (
    failures.length > 0 &&
    failures.every((row) => row.value !== undefined && row.value === indexStoredOnHalf(lastIndicesOf(row)))
  );
}

function indexStoredOnHalf(lastIndices: readonly number[]): number | undefined {
  if (lastIndices.length % 2 === 1) return undefined;
  return [...lastIndices].sort((a, b) => b - a)[lastIndices.length / 2 - 1];
}

export const mistake: Mistake = {
  id: 'L3-HALF',
  title: 'exactly half of the servers counts as a majority',
  symptom:
    'In a cluster of four, the leader commits an entry that only two servers hold. If half is enough for a decision, the other two servers can also decide, without that entry.',
  why: 'With three or five servers, "at least half" and "more than half" need the same number of servers. So n / 2 looks correct until the cluster size is even.',
  hints: [
    'How many of four servers must hold an entry so that any two such groups have a server in common?',
    'Committing an entry requires a majority of the servers (Raft §5.3). Then every later majority, such as the voters in an election, includes a server that has the entry (§5.4).',
    'The number of copies must be greater than half the number of voters, not equal to it: three of four, two of two.',
  ],
  source: 'Raft §5.3',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'quorumMatch accepts exactly half of the servers in even-sized clusters, and is correct in odd-sized clusters',
      seen: treatsHalfAsMajority,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader committed an entry that exactly half of the servers held',
      seen: ({ commits }) => commits.some(({ copies, servers }) => 2 * copies === servers),
    },
  ],
};
