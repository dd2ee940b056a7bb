import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-EMPTY-READ',
  title: 'a read of a lock without a value does not record its token',
  fix: 'Check and store the token before you look at the value. A holder that reads null also relies on that result.',
  step: 5,
};
