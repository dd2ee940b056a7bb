import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-AGREE-WITNESS',
  title: 'the witness for AGREE does not hold the votes of both majorities',
  fix: 'Keep the indices of the votes with each choice, and return those of both choices. They must be positions in events, not in a filtered list.',
  step: 2,
};
