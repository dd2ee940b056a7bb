import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-REPORTED-ONCE',
  title: 'an expired lease is reported once, and not again on the next call',
  fix: "Keep the deadline, and report the lease on every call until an applied entry ends it. The 'expire' can be lost before it is committed.",
  step: 3,
};
