import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-FREE-LOCK',
  title: 'a renew, release or expire assumes that the lock has a lease, although the lock may be free',
  fix: "Check first whether there is a lease. For a free lock, a renew or release fails with 'not-holder', and an expire with 'stale'.",
  step: 1,
};
