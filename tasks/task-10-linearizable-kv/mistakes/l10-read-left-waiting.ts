import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-LEFT-WAITING',
  title: 'of several reads that wait at the same time, some are neither answered nor proposed',
  fix: 'Keep every waiting read, for example in a list, and reply to each. A single slot in state.own is overwritten by the next read.',
  step: 6,
  affects: ['onRequest'],
};
