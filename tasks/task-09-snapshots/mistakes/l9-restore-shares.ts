import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-RESTORE-SHARES',
  title: 'the restored state shares objects with the snapshot, so later commands change the snapshot',
  fix: "In restore, take machine and sessions from a new structuredClone of the snapshot's data. The snapshot stays in use: it is written to disk and restored again.",
  step: 2,
};
