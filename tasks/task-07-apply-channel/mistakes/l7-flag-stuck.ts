import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-FLAG-STUCK',
  title: 'applying stops for good after the first call, because the apply loop never starts again',
  fix: 'If a flag in state.own marks the running loop, clear it when the loop has caught up. Otherwise every later call returns at once.',
  step: 1,
};
