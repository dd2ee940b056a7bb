import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-OWN-KEPT',
  title: 'data from an earlier leadership is still used after a new election',
  fix: 'Reset everything that you keep in state.own in becomeLeader. Another leader may have changed the logs in between.',
  step: 2,
};
