import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-HEIGHT-UNSAVED',
  title: 'the new height is not persisted after a decision',
  fix: 'Call ctx.persist() after you have raised the height and started round 0. Otherwise a crash makes the validator decide the old height again.',
  step: 2,
};
