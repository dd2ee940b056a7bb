import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-UNCHANGED-SKIPPED',
  title: 'a step is skipped because it leaves the state unchanged, although it adds events to the history',
  fix: 'Extend and check the history after every step. Skip a visit only if both its state and its set of events have been seen.',
  step: 5,
  affects: ['explore'],
};
