import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-UNSTABLE',
  title: 'a VIEW-CHANGE is accepted although its checkpoint has no proof',
  fix: 'Require ctx.isStable(message.checkpoint). A false checkpoint would make the new view skip committed requests.',
  step: 2,
};
