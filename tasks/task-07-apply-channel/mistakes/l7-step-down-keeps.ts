import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-KEEPS',
  title: "waiters stay in state.waiting after their 'unknown' reply on a step-down",
  fix: 'Empty state.waiting at the end of onSteppedDown. Otherwise a client gets a second reply when its index is applied.',
  step: 2,
};
