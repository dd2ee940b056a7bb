import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-STORE-FIRST',
  title: 'a message that fails the consistency check still changes the log',
  fix: 'Return the rejection before you truncate or append. Only an accepted message shows where its entries belong.',
  step: 2,
};
