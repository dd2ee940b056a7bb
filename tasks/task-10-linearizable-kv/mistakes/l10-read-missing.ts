import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READ-MISSING',
  title: 'a read of a missing key does not get error 20',
  fix: 'The state machine reports a missing key as a success with the value null, not undefined. Check for that before you return read_ok.',
  step: 3,
};
