import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SLOT-SHARED',
  title: 'two commands get the same slot',
  fix: 'Take nextSlot and increment it at once, before any await. The next command can arrive long before this one is chosen.',
  step: 4,
};
