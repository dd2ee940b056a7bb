import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NOT-RAISED',
  title: 'promised is not always raised when the server sees a higher ballot',
  fix: 'Raise promised first in onBallot, whatever the role, and call onBallot from both handlers. Otherwise a delayed request with a lower ballot is still accepted.',
  step: 2,
};
