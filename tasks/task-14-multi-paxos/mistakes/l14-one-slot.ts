import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-ONE-SLOT',
  title: 'only one slot is executed per call, although later slots are already chosen',
  fix: 'Repeat while chosen[lastApplied + 1] is set. The slot that closes a gap also frees the later ones, and learn is not called for them again.',
  step: 1,
};
