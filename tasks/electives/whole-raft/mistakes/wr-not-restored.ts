import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-NOT-RESTORED',
  title: 'a restarted server does not restore all of its snapshot: the values, the sessions and lastApplied',
  fix: 'In the start event, copy the snapshot into the state machine, and set lastApplied and the commit index to its last index. The log no longer has those entries.',
  step: 5,
};
