import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LATE-REPORT',
  title: 'the DoViewChange waits for more than f announcements from other replicas',
  fix: 'Send it as soon as ctx.f other replicas have announced the view. This replica completes the majority, and the rest may be down.',
  step: 1,
};
