import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-ERROR-NOT-STORED',
  title: 'a request that ends in error 20 or 22 is not remembered, so its retry is executed again',
  fix: 'Store every executed request in the session, whatever its reply. A cas that failed once could otherwise succeed in its retry.',
  step: 4,
};
