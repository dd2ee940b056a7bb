import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-ENTRY-NOT-SAVED',
  title: 'an entry counts as stored before it is on disk',
  symptom: 'After a crash, too few servers have a committed entry, and the next leader overwrites it.',
  why: 'A later write often saves the entry anyway, so only a crash at the right moment loses it.',
  hints: [
    'A server crashes just after the leader has counted its copy of an entry. Is that entry on its disk?',
    'The log is updated on stable storage before a server responds (Raft Fig. 2, persistent state).',
    "Call ctx.persist() after every change to the log, also one that doesn't lengthen it. Do that before a follower replies, and before the leader counts itself.",
  ],
  source: 'Raft §5.3, Fig. 2',
  step: 3,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a committed entry was on too few disks or lost in a crash, although replication works without crashes',
      seen: ({ broke, failedScenario, passed }) =>
        ['follower-returns', 'leader-returns', 'crash-after-truncation'].some(failedScenario) &&
        (broke('SMS') || broke('COMMIT')) &&
        passed('repairs the logs of servers that were cut off') &&
        passed('elects only a server that has every committed entry') &&
        passed('is not misled by late and duplicated messages'),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'an applied entry was overwritten or on too few disks in a run with crashes, although terms and votes survive a restart',
      seen: ({ broke, failed, passed }) =>
        failed('applies the same entries everywhere under crashes and partitions') &&
        (broke('SMS') || broke('COMMIT')) &&
        passed('remembers its term and its vote'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'an applied entry was on too few disks, or was overwritten after a restart',
      seen: ({ broke, failed }) => failed('recovers its data after a restart') && (broke('SMS') || broke('COMMIT')),
    },
  ],
};
