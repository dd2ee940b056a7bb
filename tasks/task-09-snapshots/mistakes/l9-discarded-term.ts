import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-DISCARDED-TERM',
  title: "termAt gives a term for discarded entries before the snapshot's last one",
  fix: 'Return lastIncludedTerm only if index equals lastDiscardedIndex. The terms of earlier entries are lost, so return undefined for them.',
  step: 1,
  affects: ['log.termAt'],
};
