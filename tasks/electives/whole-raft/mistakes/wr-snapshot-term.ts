import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SNAPSHOT-TERM',
  title:
    "the term of the snapshot's last entry is read as 0 or undefined, in an election or as the previous entry's term",
  fix: "Store that term in the snapshot, and use it when the log is empty or the index is the snapshot's last. Otherwise a server with a compacted log votes for outdated candidates.",
  step: 5,
};
