import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITERS-DROPPED',
  title: 'waiters for later entries are removed from state.waiting without a reply',
  fix: 'Remove only the waiters of applied.index. filter keeps the items for which its condition is true, and splice needs a count.',
  step: 1,
};
