import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-APPENDS-AGAIN',
  title: 'the catch-up goes on after the new configuration has been appended',
  fix: 'End the catch-up when you append, and keep only the request. From then on, advanceChange only waits for the commit.',
  step: 5,
};
