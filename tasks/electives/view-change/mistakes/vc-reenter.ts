import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-REENTER',
  title: 'a NEW-VIEW is accepted for a view that was already entered or left',
  symptom:
    'The replica prepares two requests for one number, or prepares a request that its VIEW-CHANGE did not report.',
  why: 'The message is valid, and validity looks like the only condition.',
  hints: [
    'What have you promised by entering view 1, and what by sending a VIEW-CHANGE for view 2?',
    'A replica accepts one pre-prepare per view and number, and none from a view that it has left (Castro & Liskov 1999, §4.2, §4.4).',
    'In onNewView, enter the message\'s view only if it is higher than yours, or if it equals yours and your status is "changing". Ignore every other NEW-VIEW.',
  ],
  source: 'Castro & Liskov 1999, §4.2, §4.4',
  step: 6,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
};
