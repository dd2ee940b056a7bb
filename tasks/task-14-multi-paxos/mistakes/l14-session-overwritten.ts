import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SESSION-OVERWRITTEN',
  title: 'a retry overwrites the session, so a later retry is executed again or gets another result',
  fix: 'Store the session only when you execute a new request. A retry must change neither its seq nor its result.',
  step: 1,
  affects: ['learn'],
};
