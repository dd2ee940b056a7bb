import type { Evidence, Mistake, WrongRow } from '#mistake';

/**
 * Returns the last index on the leader's disk in a failed test case. `held` lists that index for each server, leader
 * first.
 */
const leaderIndexOf = ({ inputs: { held } }: WrongRow): number => Number((held as readonly number[])[0]);

/** Whether every wrong result of `quorumMatch` is the leader's last durable index where a higher one was expected. */
function isCappedAtLeaderDisk({ rows }: Evidence): boolean {
  const wrong = rows({ tag: 'quorum-match' });
  return (
    wrong.length > 0 &&
    wrong.every((row) => row.value === leaderIndexOf(row) && leaderIndexOf(row) < Number(row.should))
  );
}

export const mistake: Mistake = {
  id: 'L3-LEADER-FIRST',
  title: 'an entry waits for the leader’s own disk, though a majority holds it without the leader',
  symptom:
    'A leader with a slow disk holds up the whole cluster: entries that all its followers have on disk stay uncommitted until its own write is done.',
  why: 'The leader has every entry first, so its own last entry looks like the natural end of the search, or its own copy seems to be required.',
  fix: 'Count the leader like any other server, and look beyond the end of its disk too.',
  hints: [
    'S2 and S3 have entry 3 on disk, the leader S1 is still writing it. S1 crashes. Can a server without entry 3 win the next election?',
    'Any majority of the servers is enough. If a majority of followers has written an entry, the leader may commit it before its own write is done (thesis §10.2.1).',
    'Count lastDurableSelf like the other indices, and don’t end the search there: the answer may be higher.',
  ],
  source: 'Thesis §10.2.1',
  affects: ['quorumMatch', 'nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'no answer goes beyond the leader’s own disk; up to there all are right',
      seen: isCappedAtLeaderDisk,
    },
  ],
};
