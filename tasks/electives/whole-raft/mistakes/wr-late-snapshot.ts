import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LATE-SNAPSHOT',
  title: 'a follower installs a snapshot that ends below its lastApplied, and so goes back to an older state',
  fix: 'Install a snapshot only if it ends above your commit index. Acknowledge it in either case, so that the leader moves on.',
  step: 5,
};
