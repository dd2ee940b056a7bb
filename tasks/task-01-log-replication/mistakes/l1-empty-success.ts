import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-EMPTY-SUCCESS',
  title: 'a success is ignored if its request had no entries',
  fix: 'Handle every success alike. An accepted heartbeat proves that the logs match up to its prevLogIndex.',
  step: 4,
};
