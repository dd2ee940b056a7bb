import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-COMMIT-FALLS',
  title: 'the new commitIndex is stored even if it is lower than the old one',
  fix: 'Store the result of Math.min only if it is higher than state.commitIndex. A late message or a new leader can know of fewer commits than you do.',
  step: 4,
};
