import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-SHARED-FENCE',
  title: 'all locks share one highest token',
  fix: 'Keep the highest token per lock, in state.fences[lock]. A token says nothing about the holders of other locks.',
  step: 4,
};
