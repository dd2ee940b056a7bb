import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-EXPIRE-SINCE',
  title: 'an Expire names the lease by its token, instead of the index of the latest acquire or renew',
  fix: "Put the index that began the current lease into since. After a renewal it differs from the token, and the entry would fail as 'stale'.",
  step: 3,
};
