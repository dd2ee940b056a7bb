import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the last index on each server's disk in a failed test case, leader first. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];

const testsQuorumMatch = ({ tags }: WrongRow): boolean => tags.includes('quorum-match');
const leaderDiskLags = ({ tags }: WrongRow): boolean => tags.includes('leader-disk-lags');

/** Returns the highest index that a majority would have if the leader's disk had every entry. */
function quorumIndexIgnoringLeaderDisk([, ...peers]: readonly number[]): number | undefined {
  return [Infinity, ...peers].sort((a, b) => b - a)[Math.floor((peers.length + 1) / 2)];
}

/** Whether the wrong results match a count that includes entries that the leader has not written to disk yet. */
function countsUnpersistedEntries({ rows }: Evidence): boolean {
  const quorumFailures = rows().filter(testsQuorumMatch);
  const commitsTooEarly = rows().some((row) => leaderDiskLags(row) && Number(row.value) > Number(row.should));
  return (
    (commitsTooEarly || quorumFailures.length > 0) &&
    quorumFailures.every((row) => row.value === quorumIndexIgnoringLeaderDisk(lastIndicesOf(row)))
  );
}

export const mistake: Mistake = {
  id: 'L3-SELF-VOLATILE',
  title: 'the leader counts its own copy of an entry before that copy is on disk',
  symptom:
    'The leader commits an entry, crashes before its own write is done, and comes back without it. Its vote can then elect a server that never had the entry.',
  why: "The entry is in the leader's log, so the leader seems to hold it. But a copy counts only if it survives a crash.",
  hints: [
    'In a cluster of three, one follower has the entry on disk, and the leader has it only in memory. Then the leader crashes and restarts. How many copies are left?',
    'A leader may send an entry before writing it, but counts its own copy only after the write finishes (Raft thesis §10.2.1). It may commit earlier only if the followers form a majority without it.',
    "Use lastDurableSelf as the leader's index in the count. Don't derive that index from the log.",
  ],
  source: 'Thesis §10.2.1',
  step: 1,
  affects: ['nextCommitIndex', 'quorumMatch'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the results count entries that the leader has not yet written to disk',
      seen: countsUnpersistedEntries,
    },
    {
      kind: 'test',
      weight: -4,
      says: "the results are also wrong when the leader's disk is up to date",
      seen: ({ rows }) =>
        rows().some((row) =>
          testsQuorumMatch(row)
            ? row.value !== quorumIndexIgnoringLeaderDisk(lastIndicesOf(row))
            : !leaderDiskLags(row) && Number(row.value) > Number(row.should),
        ),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a leader committed an entry by counting its own copy, which was not on disk yet',
      seen: ({ commits }) =>
        commits.some(
          ({ hasOwnCopy, copies, servers }) => !hasOwnCopy && 2 * copies <= servers && 2 * (copies + 1) > servers,
        ),
    },
  ],
};
