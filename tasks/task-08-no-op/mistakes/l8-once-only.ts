import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ONCE-ONLY',
  title: 'what the server remembers from an earlier win prevents the no-op of a later term',
  fix: 'state.own is not cleared when the term changes. Record the term instead of a flag, and skip the append only if that term is state.currentTerm.',
  step: 1,
};
