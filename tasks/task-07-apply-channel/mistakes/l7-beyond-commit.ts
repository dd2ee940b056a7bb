import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-BEYOND-COMMIT',
  title: 'entries beyond commitIndex are applied, although they may still be replaced',
  fix: 'Go on only while lastApplied is below commitIndex. The next index is lastApplied + 1, so <= goes one entry too far, and the end of the log is no bound.',
  step: 1,
};
