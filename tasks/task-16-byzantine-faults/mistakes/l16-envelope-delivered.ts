import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-ENVELOPE-DELIVERED',
  title: 'the listener gets more than the original message, such as its envelope or checksum',
  fix: 'Pass only the inner message to the listener. The layer above must get exactly what was sent.',
  step: 6,
};
