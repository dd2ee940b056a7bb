import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-REENTER',
  title: 'a NEW-VIEW is accepted for a view that was already entered or left',
  symptom:
    'The replica prepares two requests for one number, or prepares a request that its VIEW-CHANGE did not report.',
  why: 'The message is valid, and validity looks like the only condition.',
  fix: "Also compare the message's view with your own view and status.",
  hints: [
    'What have you promised by entering view 1, and what by sending a VIEW-CHANGE for view 2?',
    'A replica accepts one pre-prepare per view and number, and none from a view that it has left (Castro & Liskov 1999, §4.2, §4.4).',
    'In onNewView, enter the message\'s view only if it is higher than yours, or if it equals yours and your status is "changing". Ignore every other NEW-VIEW.',
  ],
  source: 'Castro & Liskov 1999, §4.2, §4.4',
  step: 6,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the replica accepts a second or stale NEW-VIEW',
      seen: ({ rows }) =>
        rows({ tag: 'stale', kind: ['entered-again', 'view-too-low'], details: { call: 'onNewView' } }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the replica also mishandles the first NEW-VIEW for a view',
      seen: ({ rows }) => rows({ tag: 'backup' }).length > 0,
    },
  ],
};
