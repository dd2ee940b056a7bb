import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRIM-ALWAYS',
  title: 'a message that starts after the snapshot is changed too',
  fix: 'Return the message unchanged if prevLogIndex is at least lastDiscardedIndex. None of its entries is discarded then.',
  step: 4,
};
