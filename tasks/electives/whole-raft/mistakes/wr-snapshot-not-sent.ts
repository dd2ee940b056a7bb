import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SNAPSHOT-NOT-SENT',
  title: 'the leader sends no snapshot to a follower whose next entry it has discarded',
  fix: "Send the snapshot whenever the follower's nextIndex is at or below the snapshot's last index. No append can bring that follower up to date.",
  step: 5,
};
