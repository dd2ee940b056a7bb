import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NO-START-VIEW',
  title: 'the new primary enters the view, but does not broadcast a StartView',
  fix: 'Send the StartView to all other replicas with ctx.broadcast. Every backup needs the log, not only those whose DoViewChange was counted.',
  step: 2,
};
