import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ONLY-IF-UNCOMMITTED',
  title: "this term's no-op is no longer recognised once it is committed, so a later vote appends another",
  fix: "Don't limit the search to uncommitted entries. It is enough to compare the last entry's term with state.currentTerm.",
  step: 2,
};
