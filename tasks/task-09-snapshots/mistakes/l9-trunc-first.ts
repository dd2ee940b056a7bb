import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRUNC-FIRST',
  title: 'the disk gets the shorter log before it has the snapshot',
  symptom:
    'After a crash at the wrong moment, the disk has neither the entries nor the snapshot that replaces them. What they did is lost.',
  why: 'In memory both change at once. On disk these may be two writes, and a crash can come between them. Or one write comes too early, before the snapshot is set.',
  fix: 'Write the snapshot first, or write snapshot and shorter log together. Never write the shorter log alone.',
  hints: [
    'ctx.persist() writes the persistent fields as they are at that moment. Go through your calls of it one by one: can this server be rebuilt from what is on disk after each?',
    'Once a snapshot is complete, and not before, a server may discard the log up to its last included index (Raft §7). Snapshot and log are both persistent.',
    'Set state.snapshot before the first ctx.persist() that writes the shorter log. One write after you have changed all three fields is enough. Two are fine as well: await the one for the snapshot, then make the one for the log.',
  ],
  source: 'Raft §7, Fig. 2 (persistent state)',
  affects: ['compact', 'onInstallSnapshot'],
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'a disk had a log that begins later than its snapshot ends',
      seen: ({ broke }) => broke('SNAPSHOT'),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'in memory, too, entries are gone that no snapshot holds',
      seen: ({ rows }) => rows({ kind: 'cut-beyond-snapshot' }).length > 0,
    },
  ],
};
