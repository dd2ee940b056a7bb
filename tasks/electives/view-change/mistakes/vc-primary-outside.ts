import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PRIMARY-OUTSIDE',
  title: 'the new primary broadcasts its NEW-VIEW, but does not enter the view itself',
  fix: 'Call ctx.enterView with your NEW-VIEW. ctx.broadcast sends it only to the others.',
  step: 6,
};
