import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITER-TERM',
  title: "a waiter gets the result at its index, even if another leader's entry has replaced its own",
  fix: "Send the result only if the waiter's term equals the entry's term. With any other term, earlier or later, reply { ok: false, error: 'unknown' }.",
  step: 2,
};
