import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the last index on each server's disk in a failed test case, leader first. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];

const testsQuorumMatch = ({ tags }: WrongRow): boolean => tags.includes('quorum-match');
const leaderDiskLags = ({ tags }: WrongRow): boolean => tags.includes('leader-disk-lags');

/** Returns the highest index that a majority would have if the leader's disk had every entry. */
function quorumIndexIgnoringLeaderDisk([, ...peers]: readonly number[]): number | undefined {
  return [Infinity, ...peers].sort((a, b) => b - a)[Math.floor((peers.length + 1) / 2)];
}

/** Whether the wrong results are those of counting entries that the leader has not written to disk yet. */
function countsUnpersistedEntries({ rows }: Evidence): boolean {
  const held = rows().filter(testsQuorumMatch);
  const commitsTooEarly = rows().some((row) => leaderDiskLags(row) && Number(row.value) > Number(row.should));
  return (
    (commitsTooEarly || held.length > 0) &&
    held.every((row) => row.value === quorumIndexIgnoringLeaderDisk(lastIndicesOf(row)))
  );
}

export const mistake: Mistake = {
  id: 'L3-SELF-VOLATILE',
  title: 'the leader counts its own copy of an entry before that is on disk',
  symptom:
    'The leader commits an entry, crashes before its own write is done, and comes back without it. Its vote can then elect a server that never had the entry.',
  why: 'The entry is in the leader’s log, so the leader seems to hold it. But a copy counts only if it survives a crash.',
  fix: 'Count the leader up to the last entry on its own disk, just as you count a follower up to what it has confirmed.',
  hints: [
    'The leader and one of two followers have the entry, the leader only in memory. Then the leader crashes and restarts. How many copies are left?',
    'A leader may send entries out before they are on its own disk, but it counts its own copy only when its write is done (thesis §10.2.1). If a majority of followers has written the entry, it may commit before that.',
    'For the leader’s own index in the count, use lastDurableSelf, and nothing that you work out from the log.',
  ],
  source: 'Thesis §10.2.1',
  affects: ['nextCommitIndex', 'quorumMatch'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'where the leader’s disk lags behind, the answers are as if it held everything',
      seen: countsUnpersistedEntries,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'answers are wrong also where the leader’s disk is up to date',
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
      says: 'a leader committed an entry that was not on its own disk, and on too few others',
      seen: ({ commits }) =>
        commits.some(
          ({ hasOwnCopy, copies, servers }) => !hasOwnCopy && 2 * copies <= servers && 2 * (copies + 1) > servers,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'lastDurableSelf is replaced by something else, or not read',
      find: (code) =>
        code.fields('lastDurableSelf').find((value) => !value.reads('lastDurableSelf')) ??
        (code.reads('lastDurableSelf') ? undefined : code),
      examples: {
        wrong: [
          'export function nextCommitIndex(view) { let last = 0; while (view.termAt(last + 1) !== undefined) last++; return quorumMatch({ ...view, lastDurableSelf: last }); }\nexport function quorumMatch(view) { return view.lastDurableSelf; }',
          'export function quorumMatch({ voters, self, matchIndex }) { return voters.map((v) => (v === self ? Infinity : matchIndex[v])).length; }',
        ],
        right: [
          'export function nextCommitIndex(view) { const { lastDurableSelf } = view; return quorumMatch({ ...view, lastDurableSelf }); }\nexport function quorumMatch(view) { return view.lastDurableSelf; }',
        ],
      },
    },
  ],
};
