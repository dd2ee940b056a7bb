import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-TIMER-CANCELLED',
  title: 'the retry timer is cancelled before a value is chosen, so an attempt that gets stuck is never repeated',
  fix: 'Leave the retry timer running after promises and nacks. The remaining replies, or the messages of phase 2, can still be lost. The node stops retrying once it learns the chosen value.',
  step: 5,
  affects: ['onPromise', 'onNack'],
};
