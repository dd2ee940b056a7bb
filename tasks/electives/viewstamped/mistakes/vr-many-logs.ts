import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-MANY-LOGS',
  title: 'the new primary waits for f + 1 logs besides its own',
  fix: 'Count your own log too, so DoViewChanges from ctx.f other replicas are enough. The remaining f replicas may be down.',
  step: 2,
};
