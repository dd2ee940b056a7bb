import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-NOT-FREED',
  title: 'a successful release or expire does not free the lock',
  fix: "Delete the lock's lease before you return { ok: true }, so that the next acquire finds the lock free.",
  step: 1,
};
