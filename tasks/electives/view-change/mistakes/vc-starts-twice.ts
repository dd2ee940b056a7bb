import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-STARTS-TWICE',
  title: 'the new primary starts its view twice in one call',
  fix: 'Check for the quorum in one place, or check the status again before you start the view. A move may already have started it.',
  step: 6,
};
