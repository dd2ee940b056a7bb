import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SNAPSHOT-LOG',
  title: "a follower that installs a snapshot keeps or discards its log without looking for the snapshot's last entry",
  fix: "If the log has an entry with the snapshot's last index and term, keep the entries after it, because the follower may have acknowledged them. Otherwise discard the log.",
  step: 5,
};
