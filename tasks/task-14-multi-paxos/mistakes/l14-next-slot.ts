import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NEXT-SLOT',
  title: 'new commands do not start right after the last reported or executed slot',
  fix: 'When you take over, set nextSlot to the highest reported slot plus 1, or to fromSlot if none is reported. A lower slot may have a value, and a higher one leaves a gap.',
  step: 4,
};
