import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NO-EMPTY-REPORT',
  title: 'report fails, or returns no array, if there is no evidence yet',
  fix: 'Return [] if your field in state.evidence does not exist yet. The node can call report before any message has arrived.',
  step: 2,
};
