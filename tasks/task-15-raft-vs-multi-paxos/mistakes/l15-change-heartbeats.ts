import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-CHANGE-HEARTBEATS',
  title: 'the messages of the leader change include the heartbeats',
  fix: "Leave out the messages of kind 'heartbeat', for both stacks. Their number depends on a timer, not on the work of taking over.",
  step: 4,
};
