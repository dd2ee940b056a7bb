import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-DROPS-REPEATS',
  title: 'an intact message is dropped because an equal one was delivered before',
  fix: 'Deliver every intact message that arrives, and keep no record of earlier ones. A sender may send the same message twice on purpose.',
  step: 6,
};
