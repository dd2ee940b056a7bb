import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-POSITION-ZERO',
  title: 'a fault in the first observation, at position 0, is overlooked',
  fix: 'Position 0 is a valid position, but it is falsy and not above 0. Compare a position with undefined or -1 to find out whether there is one.',
  step: 1,
};
