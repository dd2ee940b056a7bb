import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-STEP-DOWN-KEEPS',
  title: "waiters stay in state.waiting after their 'unknown' reply",
  fix: 'Set state.waiting to [] at the end of onSteppedDown. Otherwise a client gets a second reply when its index is applied.',
  step: 4,
};
