import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-KEPT-PROMISES',
  title: 'the promises that were stored for an earlier ballot still count for a new one',
  fix: 'In startPrepare, empty state.promises before you store your own. The node never clears it.',
  step: 4,
};
