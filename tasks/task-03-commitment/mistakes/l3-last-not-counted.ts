import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-LAST-NOT-COUNTED',
  title: 'the result is too low, as if a server did not count for its own last entry',
  fix: 'A follower with matchIndex 5 has entry 5, so compare with >= when you count copies. The indices are log indices already, so subtract nothing from the result.',
  step: 1,
};
