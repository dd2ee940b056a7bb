import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-ACCEPT-NACK',
  title: 'a nack that arrives after phase 2 has started does not raise the next ballot',
  fix: 'Treat a nack for an accept request like one for a prepare. A rival can prepare a higher ballot between the two phases.',
  step: 5,
};
