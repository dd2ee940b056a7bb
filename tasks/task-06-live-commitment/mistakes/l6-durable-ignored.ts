import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-DURABLE-IGNORED',
  title: 'the leader does not try to commit when its own disk write finishes',
  fix: "In onDurable, run the same commit check as after a follower's reply. The leader's own write can be the one that completes a majority.",
  step: 3,
  affects: ['onDurable'],
};
