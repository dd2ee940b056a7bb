import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-HEARTBEAT-TRUNC',
  title: 'a heartbeat with no entries truncates the log after prevLogIndex',
  fix: 'Change the log only if message.entries is not empty. An empty array is truthy, so test its length.',
  step: 2,
};
