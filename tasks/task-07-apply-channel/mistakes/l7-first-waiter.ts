import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-FIRST-WAITER',
  title: 'only one of the waiters at an index is handled',
  fix: 'Go through all waiters with this index, for example with filter instead of find. A server that leads twice can have two, from different terms.',
  step: 2,
};
