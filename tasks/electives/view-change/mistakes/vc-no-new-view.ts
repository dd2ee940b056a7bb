import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NO-NEW-VIEW',
  title: 'the new primary enters its view, but does not broadcast the NEW-VIEW',
  fix: 'Call ctx.broadcast with the signed NEW-VIEW. ctx.enterView changes only this replica.',
  step: 6,
};
