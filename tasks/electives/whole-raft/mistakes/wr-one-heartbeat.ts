import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-ONE-HEARTBEAT',
  title: 'the leader stops sending heartbeats after the first ones',
  fix: 'A timer fires only once. Set the heartbeat timer again each time it fires, or the followers time out.',
  step: 1,
};
