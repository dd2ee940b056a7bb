import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-SELF-REPORT',
  title: 'the new primary sends a DoViewChange to itself',
  fix: 'Send nothing if ctx.primaryOf(view) is ctx.id. The new primary can read its own log directly.',
  step: 1,
};
