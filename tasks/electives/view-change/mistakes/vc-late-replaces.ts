import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-LATE-REPLACES',
  title: "a late VIEW-CHANGE for a lower view replaces its signer's higher one",
  fix: 'Keep the stored message unless the new one is for a higher view. Messages can overtake each other, and no replica resends one.',
  step: 4,
};
