import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-REACQUIRE',
  title: 'an acquire succeeds for the client that already holds the lock',
  fix: "Return the error 'held' whenever the lock has a lease, whoever asks. A holder extends its lease with a renew.",
  step: 1,
};
