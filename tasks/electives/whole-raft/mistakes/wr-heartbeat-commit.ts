import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-HEARTBEAT-COMMIT',
  title: 'a follower takes no commit index from a message without entries',
  fix: 'Handle a heartbeat like any other append: check the previous entry, and then take the commit index. After the last request, only heartbeats tell a follower what is committed.',
  step: 2,
};
