import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-RENEW-TOKEN',
  title: "a renewal changes the holder's token",
  fix: 'Keep the token when you renew: only the index that began the lease and its ttlMs change. The holder goes on using the token of its acquire.',
  step: 1,
};
