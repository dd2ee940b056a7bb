import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-LOG-KEPT',
  title: "the follower stores the snapshot, but keeps old entries that don't belong after it",
  fix: "Empty state.log, unless you have checked that it matches the snapshot in both index and term. Make any such check before you change state.snapshot or lastDiscardedIndex: afterwards, termAt gives the new snapshot's own term.",
  step: 6,
};
