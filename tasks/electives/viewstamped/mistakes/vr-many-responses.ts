import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-MANY-RESPONSES',
  title: 'the recovery waits for more than f + 1 responses',
  fix: 'Finish as soon as ctx.f + 1 other replicas have responded, including the primary of their latest view. The rest may be down.',
  step: 4,
};
