import type { Evidence, Mistake, WrongRow } from '#mistake';

/**
 * Returns the last index on the leader's disk in a failed test case. `held` lists that index for each server, leader
 * first.
 */
const leaderIndexOf = ({ inputs: { held } }: WrongRow): number => Number((held as readonly number[])[0]);

/** Whether every wrong result of `quorumMatch` is the leader's last durable index where a higher one was expected. */
function isCappedAtLeaderDisk({ rows }: Evidence): boolean {
  const failures = rows({ tag: 'quorum-match' });
  return (
    failures.length > 0 &&
    failures.every((row) => row.value === leaderIndexOf(row) && leaderIndexOf(row) < Number(row.should))
  );
}

export const mistake: Mistake = {
  id: 'L3-LEADER-FIRST',
  title: 'the leader waits for its own disk write even when a majority of followers holds the entry',
  symptom:
    "A leader with a slow disk delays the whole cluster. Entries that all followers have on disk stay uncommitted until the leader's own write finishes.",
  why: "The leader gets every entry first, so lastDurableSelf looks like a natural upper limit for the search. Or the leader's own copy seems to be required.",
  fix: 'Count the leader like any other server, and also consider indices above lastDurableSelf.',
  hints: [
    'S2 and S3 have entry 3 on disk. The leader S1 is still writing it, and crashes. Can a server without entry 3 win the next election?',
    'Any majority of the servers is enough. If a majority of followers has written an entry, the leader may commit it before its own write is done (Raft thesis §10.2.1).',
    "Count lastDurableSelf like the other indices. Don't stop the search there, because the result may be higher.",
  ],
  source: 'Thesis §10.2.1',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'quorumMatch never returns more than lastDurableSelf, but is otherwise correct',
      seen: isCappedAtLeaderDisk,
    },
  ],
};
