import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-REMOVED-CAMPAIGNS',
  title: 'a non-member may still campaign although its configuration is committed',
  fix: 'A configuration is committed when its index is at most state.commitIndex, equality included. From then on, only its members may campaign.',
  step: 2,
};
