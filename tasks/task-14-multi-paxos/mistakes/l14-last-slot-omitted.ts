import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LAST-SLOT-OMITTED',
  title: 'a promise leaves out the vote in toSlot itself',
  fix: 'Both limits are inclusive, so skip only the slots below fromSlot or above toSlot.',
  step: 2,
};
