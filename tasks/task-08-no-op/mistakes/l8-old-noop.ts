import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-OLD-NOOP',
  title: "a no-op from an earlier term is taken for this term's no-op, so the new leader appends none",
  fix: "Compare the last entry's term with state.currentTerm, instead of looking at commands. Skip the append only if the two terms are equal.",
  step: 1,
};
